import { statSync } from "node:fs";

/** Throws unless SSH_AUTH_SOCK names a socket. Do not call it in a preview, which must work without an agent. */
export function requireAgent(): void {
    const socket = process.env["SSH_AUTH_SOCK"] ?? "";
    if (!isSocket(socket)) {
        const problem = socket === "" ? "is not set" : `(${socket}) is not a socket`;
        throw new Error(
            `hostsAgent: SSH_AUTH_SOCK ${problem}; start an SSH agent, and add the machines' key with ssh-add`,
        );
    }
}

function isSocket(path: string): boolean {
    try {
        return statSync(path).isSocket();
    } catch {
        return false;
    }
}
