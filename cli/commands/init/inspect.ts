import { randomUUID } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { readScript } from "../../../components/machine/script";
import { capture } from "../../stack/process";
import { strictOptions } from "../../stack/ssh";
import { parseFacts, type ServerFacts } from "./facts";
import type { Access } from "./logIn";
import { parseSshLog } from "./sshLog";
import { knownHostsSetting, proxySetting } from "./userSsh";

const scripts = ["components/platforms/hosts/parts/used-machine.sh", "cli/commands/init/describe-server.sh"];

/** Runs the script even if sudo fails, so that the other problems are found too. The login shell need not be sh. */
const command = `sh -c 'echo; echo "connection $SSH_CONNECTION"; if seen=$(LC_ALL=C sudo -n bash -c true 2>&1 </dev/null); then sudo -n bash -s; else echo "sudo $seen"; bash -s; fi'`;

/** Reads a server's facts. It logs in as `up` will: with the agent at `socket`, and only what the stack file says. */
export async function inspect(
    server: Access,
    jump: Access | undefined,
    socket: string,
    folder: string,
): Promise<ServerFacts> {
    const proxy = jump === undefined ? [] : ["-o", proxySetting(pinnedLogin(jump, folder))];
    const { exitCode, stdout, stderr } = await capture("ssh", [...proxy, ...pinnedLogin(server, folder), command], {
        input: scripts.map(readScript).join("\n"),
        env: { SSH_AUTH_SOCK: socket },
        timeoutSeconds: 120,
    });
    if (/^complete yes$/m.test(stdout)) {
        return parseFacts(stdout, Date.now());
    }
    const { error } = parseSshLog(`exit code ${exitCode}\n${stdout}\n${stderr}`);
    throw new Error(
        exitCode === 255
            ? `your ssh logs in, but up would not, since it uses only the host, port, user, agent and one jump host for all servers: ${error}`
            : `cannot run bash: ${error}`,
    );
}

function pinnedLogin({ route: { hostName, port, user }, hostKey }: Access, folder: string): string[] {
    const file = join(folder, randomUUID());
    writeFileSync(file, `pinned ${hostKey}\n`);
    const settings = ["IdentityFile=none", "HostKeyAlias=pinned", knownHostsSetting(file), `Port=${port}`];
    return [...settings.flatMap((each) => ["-o", each]), ...strictOptions(20), "-l", user, "--", hostName];
}
