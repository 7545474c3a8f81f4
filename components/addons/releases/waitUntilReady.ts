import type { ClusterApi } from "./clusterApi";
import type { KubernetesObject } from "./objects";
import { blockingNodes, isAwaited, pendingReason } from "./readiness";
import type { Release } from "./release";

/**
 * Waits for the release's workloads to be ready. A timeout normally throws. If the likely cause is a node that is down
 * or cordoned, it warns and returns false instead, so that the node does not block every update.
 */
export async function waitUntilReady(
    objects: readonly KubernetesObject[],
    { wait, timeoutSeconds }: Release,
    api: ClusterApi,
): Promise<boolean> {
    let pending = wait ? objects.filter(isAwaited) : [];
    for await (const { isLast } of api.client.attempts(timeoutSeconds)) {
        pending = (await api.get(pending)).filter((live) => pendingReason(live) !== undefined);
        if (pending.length === 0) {
            return true;
        }
        if (!isLast) {
            api.client.progress(`waiting: ${pending.map(pendingReason).join("; ")}`);
        }
    }
    const problem = `not ready after ${timeoutSeconds} s: ${pending.map(pendingReason).join("; ")}`;
    const pods = await unreadyPods(pending, api);
    const nodes = blockingNodes(pending, await api.list("nodes"));
    if (nodes.length === 0 || pods.some((line) => /BackOff|Err|Invalid/.test(line))) {
        throw new Error([problem, ...pods.slice(0, 5)].join("\n"));
    }
    api.client.warn(`${problem}; the cause may be nodes that are down or cordoned: ${nodes.join(", ")}`);
    return false;
}

/** The lines of `kubectl get pods` for the unready pods of these workloads. */
async function unreadyPods(workloads: readonly KubernetesObject[], api: ClusterApi): Promise<string[]> {
    const namespaces = new Set(workloads.flatMap(({ metadata }) => metadata.namespace ?? []));
    const tables = await Promise.all(
        [...namespaces].map((name) => api.client.kubectl(["get", "pods", "--namespace", name, "--no-headers"])),
    );
    return tables
        .flatMap((table) => table.split("\n"))
        .filter(
            (line) =>
                workloads.some(({ metadata }) => line.startsWith(`${metadata.name}-`)) && !/ (\d+)\/\1 /.test(line),
        );
}
