import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import pMap from "p-map";
import { throwAll } from "../../../base/problems";
import { sshPort } from "../../../components/machine/machine";
import { quote, Script } from "../../../components/machine/script";
import type { HostSettings } from "../../../components/platforms/hosts/settings";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { capture } from "../../stack/process";
import { machinesAtOnce, strictOptions } from "../../stack/ssh";
import { parseEntries, roleOf, type SeenMachine } from "./seen";

const script = new Script("cli/commands/adopt/read-machine.sh");
const limitSeconds = 150;

type Access = Pick<ClusterConfig, "hosts" | "hostsKey" | "hostsBastion" | "hostsJumpHost" | "withoutNodes">;

/**
 * Collects files and system details from every machine over SSH. The private key (`hostsKey`) is loaded into a
 * temporary ssh-agent, so that it need not be written to disk.
 */
export async function readMachines(access: Access, folder: string, userAgent = ""): Promise<SeenMachine[]> {
    if (access.hostsKey === undefined) {
        return readWithAgent(access, folder, userAgent);
    }
    const socket = join(folder, "agent");
    const agent = execa("ssh-agent", ["-D", "-a", socket], { reject: false });
    try {
        await Promise.race([once(agent.stdout, "data"), agent]);
        const input = `${access.hostsKey.trim()}\n`;
        const { exitCode, stderr } = await capture("ssh-add", ["-"], { input, env: { SSH_AUTH_SOCK: socket } });
        if (exitCode !== 0) {
            throw new Error(`hostsKey cannot be loaded into OpenSSH's ssh-agent: ${stderr.trim()}`);
        }
        return await readWithAgent(access, folder, socket);
    } finally {
        agent.kill();
    }
}

async function readWithAgent(access: Access, folder: string, socket: string): Promise<SeenMachine[]> {
    const hosts = Object.entries(access.hosts).filter(([name]) => !access.withoutNodes.includes(name));
    const knownHosts = join(folder, "known_hosts");
    const { hostsJumpHost } = access;
    const own: [string, HostSettings][] =
        hostsJumpHost === undefined ? [] : [["jump-host", { ...hostsJumpHost, address: hostsJumpHost.host }]];
    writeFileSync(knownHosts, [...hosts, ...own].map(([name, { hostKey }]) => `${name} ${hostKey}\n`).join(""));
    const bastion = own[0] ?? hosts.find(([name]) => name === access.hostsBastion);
    const jump = bastion && ["ssh", "-W", "%h:%p", ...login(...bastion, knownHosts)].map(quote).join(" ");
    const problems: string[] = [];
    const read = async ([name, host]: [string, HostSettings]): Promise<SeenMachine> => {
        const proxy = jump === undefined || name === access.hostsBastion ? [] : ["-o", `ProxyCommand=${jump}`];
        const command = `sudo --non-interactive timeout ${limitSeconds} bash -s`;
        const { exitCode, stdout, stderr } = await capture(
            "ssh",
            [...proxy, ...login(name, host, knownHosts), command],
            {
                input: script.render({ NODE: name, ROLE: roleOf(name) }),
                env: { SSH_AUTH_SOCK: socket },
                timeoutSeconds: limitSeconds + 30,
            },
        );
        if (exitCode !== 0) {
            const reason = /^ *seen: *(.*)/m.exec(stderr)?.[1] ?? stderr.trim().split("\n").at(-1);
            problems.push(`${name} cannot be read: ${reason || `exit code ${exitCode}`}`);
        }
        const { address, ipv6Address } = host;
        return {
            name,
            address,
            ...(ipv6Address && { ipv6Address }),
            entries: exitCode === 0 ? parseEntries(stdout) : {},
        };
    };
    const machines = await pMap(hosts, read, { concurrency: jump === undefined ? machinesAtOnce : 8 });
    throwAll('The "hosts" key', problems.sort());
    return machines;
}

function login(
    name: string,
    { address, host = address, port = sshPort, user }: HostSettings,
    knownHosts: string,
): string[] {
    const own = ["IdentityFile=none", `HostKeyAlias=${name}`, `UserKnownHostsFile="${knownHosts}"`];
    return [
        ...own.flatMap((option) => ["-o", option]),
        ...strictOptions(20),
        "-p",
        String(port),
        "-l",
        user,
        "--",
        host,
    ];
}
