export const sshPort = 22;

interface Hop {
    readonly host: string;
    readonly port?: number;
}

/** The destination argument for ssh: `user@host` or `ssh://user@host:port`. */
export function sshDestination({ user = "root", host, port = sshPort }: Hop & { readonly user?: string }): string {
    return port === sshPort ? `${user}@${host}` : `ssh://${user}@${host}:${port}`;
}

/** A line of known_hosts, in the format described in sshd(8). */
export function knownHostLine({ host, port = sshPort, hostKey = "" }: Hop & { readonly hostKey?: string }): string {
    return `${port === sshPort ? host : `[${host}]:${port}`} ${hostKey}`;
}
