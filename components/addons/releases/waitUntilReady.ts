import type { ClusterApi } from "./clusterApi";
import type { KubernetesObject } from "./objects";
import { blockingNodes, isAwaited, pendingReason } from "./readiness";
import type { Release } from "./release";

/** Waits for the release's workloads. A node that is down only causes a warning, since it must not block all updates. */
export async function waitUntilReady(
    objects: readonly KubernetesObject[],
    { wait, timeoutSeconds }: Release,
    api: ClusterApi,
): Promise<void> {
    let pending = wait ? objects.filter(isAwaited) : [];
    for await (const { isLast } of api.client.attempts(timeoutSeconds)) {
        pending = (await api.get(pending)).filter((live) => pendingReason(live) !== undefined);
        if (pending.length === 0) {
            return;
        }
        if (!isLast) {
            api.client.progress(`waiting: ${pending.map(pendingReason).join("; ")}`);
        }
    }
    const problem = `not ready after ${timeoutSeconds} s: ${pending.map(pendingReason).join("; ")}`;
    const nodes = blockingNodes(pending, await api.list("nodes"));
    if (nodes.length > 0) {
        api.client.warn(`${problem}; the cause may be that ${nodes.join(", ")} is down or cordoned`);
        return;
    }
    const namespaces = new Set(pending.flatMap(({ metadata }) => metadata.namespace ?? []));
    const pods = await Promise.all(
        [...namespaces].map((name) => api.client.kubectl(["get", "pods", "--namespace", name, "--no-headers"])),
    );
    const unready = pods.flatMap((table) => table.split("\n")).filter((line) => !/ (\d+)\/\1 | Completed /.test(line));
    throw new Error([problem, ...unready.slice(0, 5)].join("\n"));
}
