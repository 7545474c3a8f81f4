import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import type { AddressInfo } from "node:net";
import { basename, join } from "node:path";
import pMap from "p-map";
import type { DescribedMachine } from "../../stack/described";
import { machinesAtOnce, sshArguments } from "../../stack/ssh";
import { registryOf } from "./registry";
import type { SuiteArgs } from "./suite";

/**
 * The address from which each node pulls the test images. An SSH tunnel forwards it to the registry on this computer.
 * TLS is not needed, because containerd allows plain HTTP on loopback.
 */
const onNode = "127.0.0.1:15000";

/**
 * Serves locally built test images to the nodes from a temporary registry, until `signal` aborts. Preloading them is
 * not enough, because some specs always pull. Returns the environment variables that point the suite at the registry.
 */
export async function serveStandIns(
    { programs, folder }: Pick<SuiteArgs, "programs" | "folder">,
    nodes: readonly DescribedMachine[],
    signal: AbortSignal,
): Promise<Record<string, string>> {
    const registry = await serveImages(programs, nodes, signal);
    if (registry === undefined) {
        return {};
    }
    const list = join(folder, "registries.yaml");
    writeFileSync(list, `promoterE2eRegistry: ${registry}\n`);
    return { KUBE_TEST_REPO_LIST: list };
}

/**
 * Starts a temporary registry for a test suite's locally built images, and connects the nodes to it through SSH.
 * Returns the prefix for image names, as the nodes see it, or undefined if the suite has no such images.
 */
export async function serveImages(
    programs: string,
    nodes: readonly DescribedMachine[],
    signal: AbortSignal,
): Promise<string | undefined> {
    const images = join(programs, "images");
    if (!existsSync(images)) {
        return undefined;
    }
    const registry = registryOf(images).listen({ host: "127.0.0.1", port: 0, signal });
    await once(registry, "listening");
    const { port } = registry.address() as AddressInfo;
    await pMap(nodes, (node) => forward(node, port, signal), { concurrency: machinesAtOnce });
    return `${onNode}/${basename(programs)}`;
}

/**
 * Opens a reverse SSH tunnel from a node to the registry on this computer. The remote command is `cat`: once it echoes
 * its input, the tunnel is ready. When the CLI process dies, `cat` exits and the tunnel closes.
 */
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
        cwd: node.keyFolder,
        stdio: ["pipe", "pipe", "inherit"],
        signal,
    });
    ssh.stdin.on("error", () => undefined).write("\n");
    return new Promise((resolve, reject) => {
        ssh.stdout.once("data", resolve);
        ssh.on("error", reject).once("close", () => {
            const needs = `the node's sshd must allow TCP forwarding, and nothing else may listen on ${onNode}`;
            reject(new Error(`cannot serve images to ${node.name} over SSH; see the ssh error above; ${needs}`));
        });
    });
}
