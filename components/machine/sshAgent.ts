import { once } from "node:events";
import { statSync } from "node:fs";
import { connect } from "node:net";
import { ProblemsError } from "../../base/problems";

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

/** Throws if nothing listens at SSH_AUTH_SOCK. The command plugin dials that socket even if it has a private key. */
export async function refuseStaleAgent(): Promise<void> {
    const path = process.env["SSH_AUTH_SOCK"] ?? "";
    if (path === "") {
        return;
    }
    const socket = connect({ path });
    try {
        await once(socket, "connect");
    } catch (error) {
        const { code = "" } = error as NodeJS.ErrnoException;
        throw new ProblemsError("this environment", [
            `SSH_AUTH_SOCK: no agent listens at ${path} (${code}), so Pulumi's command plugin cannot log in to any machine; start an SSH agent, or unset SSH_AUTH_SOCK`,
        ]);
    } finally {
        socket.destroy();
    }
}

function isSocket(path: string): boolean {
    try {
        return statSync(path).isSocket();
    } catch {
        return false;
    }
}
