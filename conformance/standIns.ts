import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { basename, join } from "node:path";
import type { DescribedMachine } from "../status/described";
import { inParallel } from "../status/inParallel";
import { machinesAtOnce, sshArguments } from "../status/ssh";
import { registryOf } from "./registry";
import type { SuiteArgs } from "./suite";

/** Where each node finds the registry. containerd asks no TLS of this address, and SSH protects the way. */
const onNode = "127.0.0.1:15000";

/**
 * A suite that was built here brings stand-ins for its images. Some specs always pull, so nodes get them from a registry on this
 * computer until `signal`. Gives the variables that tell the suite.
 */
export async function serveStandIns(
    { programs, folder }: Pick<SuiteArgs, "programs" | "folder">,
    nodes: readonly DescribedMachine[],
    signal: AbortSignal,
): Promise<Record<string, string>> {
    const images = join(programs, "images");
    if (!existsSync(images)) {
        return {};
    }
    const registry = registryOf(images).listen({ host: "127.0.0.1", port: 0, signal });
    await once(registry, "listening");
    const { port } = registry.address() as AddressInfo;
    await inParallel(nodes, machinesAtOnce, (node) => forward(node, port, signal));
    const list = join(folder, "registries.yaml");
    writeFileSync(list, `promoterE2eRegistry: ${onNode}/${basename(programs)}\n`);
    return { KUBE_TEST_REPO_LIST: list };
}

/** `cat` answers when the way is open, and ends with this process, also with one that is killed. */
function forward(node: DescribedMachine, port: number, signal: AbortSignal): Promise<unknown> {
    const flags = [
        "-R",
        `${onNode}:127.0.0.1:${port}`,
        "-o",
        "ExitOnForwardFailure=yes",
        "-o",
        "ServerAliveCountMax=24",
    ];
    const ssh = spawn("ssh", [...flags, ...sshArguments(node, { command: "cat", limitSeconds: 0 })], {
        cwd: join(__dirname, ".."),
        stdio: ["pipe", "pipe", "inherit"],
        signal,
    });
    ssh.stdin.on("error", () => undefined).write("\n");
    return new Promise((resolve, reject) => {
        ssh.stdout.once("data", resolve);
        ssh.on("error", reject).once("close", () => {
            const needs = `its sshd must allow TCP forwarding, and no other run may use ${onNode}`;
            reject(new Error(`${node.name} has no way to the suite's images; see ssh's words above; ${needs}`));
        });
    });
}
