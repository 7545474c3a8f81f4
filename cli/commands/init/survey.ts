import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { removeAtExit } from "../../stack/clusterFiles";
import { agentWith, type LoginKey } from "../../stack/loginKeys";
import { TemporaryAgent } from "../../stack/temporaryAgent";
import { Findings } from "./findings";
import { inspect } from "./inspect";
import { type Access, logIn } from "./logIn";
import type { SeenServer } from "./plan";
import type { Member } from "./roles";
import type { InitOptions } from "./settings";
import { resolveRoute } from "./sshConfig";

export interface Survey {
    /** The servers that could be read. `problems` names the others. */
    readonly seen: readonly SeenServer[];
    readonly jump: Access | undefined;
    readonly keys: readonly LoginKey[];
    readonly problems: readonly string[];
}

/** Logs in to all servers, and reads their facts. */
export async function survey(members: readonly Member[], options: InitOptions): Promise<Survey> {
    const folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-"));
    removeAtExit(folder);
    const [problems, agent] = [new Findings(), new TemporaryAgent()];
    const routes = await problems.attempt(members, (member) => resolveRoute(member, options.sshConfig));
    const acceptsHostKeys = options.acceptHostKeys === true;
    const { jump, servers } = await logIn(routes, { folder, agent, problems, acceptsHostKeys });
    const keys = [
        ...new Map([...(jump ? [jump] : []), ...servers].map(({ key }) => [JSON.stringify(key), key])).values(),
    ];
    const reached = members.flatMap((member) =>
        servers.filter(({ label }) => label === member.label).map((access) => ({ ...member, ...access })),
    );
    let socket: string | undefined;
    const seen = await problems.attempt(reached, async (server) => {
        socket ??= agentWith(keys, agent);
        if (socket === undefined) {
            const names = keys.map(({ file, fingerprint }) => file ?? fingerprint).join(" and ");
            throw new Error(`up needs one SSH agent with the keys ${names}; add the missing one with ssh-add`);
        }
        return { ...server, facts: await inspect(server, jump, socket, folder) };
    });
    return { seen, jump, keys, problems: problems.lines };
}
