import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import type { ClusterOutputs } from "../../cli/stack/cluster";
import { parseCluster } from "../../cli/stack/parseCluster";
import { loginArguments, strictOptions } from "../../cli/stack/ssh";
import { machineAccess, outputsWithAccess } from "./clusterStack";

/**
 * Runs a command with the CLI's ssh options, and returns its output. `server` is both the bastion and the worker
 * behind it. An empty `loginKey` means that the SSH agent has the key.
 */
export async function runThroughBastion(
    server: { readonly port: number; readonly hostKey: string },
    folder: string,
    loginKey: string,
    command: string,
): Promise<string> {
    const way = { host: "127.0.0.1", port: server.port, hostKey: server.hostKey };
    const machines = [
        machineAccess("worker-1", "worker", { ...way, bastion: "admin" }),
        machineAccess("admin", "bastion", way),
    ];
    const cluster = parseCluster(outputsWithAccess(1, { loginKey, machines }) as unknown as ClusterOutputs);
    const [worker = assert.fail()] = cluster.machines;
    writeFileSync(join(folder, "known_hosts"), cluster.knownHosts ?? "");
    if (worker.keyFile !== undefined) {
        writeFileSync(join(folder, worker.keyFile), loginKey, { mode: 0o600 });
    }
    const args = [...strictOptions(), ...loginArguments(worker), command];
    return (await execa("ssh", args, { cwd: folder, input: "" })).stdout;
}
