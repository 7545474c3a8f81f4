/** What the log of `ssh -v` says about a login. */
export interface SshLog {
    /** The fingerprint of the key that the server showed. */
    readonly hostKey: string | undefined;
    readonly hostKeyType: string | undefined;
    /** How that key compares with known_hosts. */
    readonly trust: "known" | "unknown" | "changed";
    readonly isLoggedIn: boolean;
    /** The keys that the server accepts. ssh cannot ask about a PEM file, so those count too, without a fingerprint. */
    readonly keys: readonly { readonly name: string; readonly fingerprint: string | undefined }[];
    readonly error: string;
}

export function parseSshLog(stderr: string): SshLog {
    const log = stderr.replaceAll("\r", "");
    const keys = log.matchAll(/^debug1: (?:Server accepts key: (.*?) \S+ (SHA256:\S+)|Trying private key: (.*))/gm);
    const [, hostKeyType, hostKey] =
        /^debug1: Server host (?:key|certificate): (\S+) (SHA256:[\w+/]+)/m.exec(log) ?? [];
    const isUnknown = /^No \S+ host key is known for /m.test(log);
    const messages = log.split("\n").filter((line) => !/^(debug\d: |OpenSSH_|Transferred: |Bytes per |$)/.test(line));
    const cause = messages.find((line) => /open failed|Too many authentication|are too open/.test(line));
    return {
        hostKey,
        hostKeyType,
        trust: isUnknown ? "unknown" : /^Host key verification failed/m.test(log) ? "changed" : "known",
        isLoggedIn: /^Authenticated to /m.test(log),
        keys: [...keys].map(([, name, fingerprint, tried]) => ({ name: name ?? tried ?? "", fingerprint })),
        error: printable(cause ?? messages.at(-1) ?? "timed out").replace(/\.$/, ""),
    };
}

/** Removes control characters from a server's text. */
export function printable(text: string): string {
    return text.replaceAll(/\p{Cc}/gu, "");
}
