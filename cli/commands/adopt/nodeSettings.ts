import type { ClusterConfig } from "../../../config/clusterConfig";
import { kubeletFlagsOf } from "../../../config/kubeletFlags";
import { poolOfName } from "../../../config/pools";
import { containerdEndpoints } from "../../../config/tables/requiredValues";
import { taintList } from "../../../config/values/readers";
import { at, beyond, type Fields, fieldsOf, itemsOf, prune, textAt } from "./fields";
import { kubeletFlags, nodeOf, type Seen, type SeenMachine } from "./seen";

/**
 * Derives node counts and pools from the machine names in `hosts`. Gaps in the numbering go into the `withoutNodes`
 * config key: for example, worker-2 if only worker-1 and worker-3 exist.
 */
export function countsOf({ members }: Seen, config: ClusterConfig): Fields {
    const names = members.map(({ name }) => name);
    const count = (pool: string): number =>
        Math.max(
            0,
            ...[...names, ...config.withoutNodes]
                .filter((name) => poolOfName(name) === pool)
                .map((name) => Number(name.slice(pool.length + 1))),
        );
    const pools = [...new Set([...names.map(poolOfName), ...Object.keys(config.workerPools)])].filter(
        (pool) => pool !== "control-plane",
    );
    const gaps = pools
        .flatMap((pool) => Array.from({ length: count(pool) }, (_, index) => `${pool}-${index + 1}`))
        .filter((name) => !names.includes(name) && !config.withoutNodes.includes(name));
    return {
        controlPlaneNodes: count("control-plane"),
        workerNodes: count("worker"),
        workerPools: Object.fromEntries(
            pools.filter((pool) => pool !== "worker").map((pool) => [pool, { count: count(pool) }]),
        ),
        ...(gaps.length === 0 ? {} : { withoutNodes: [...config.withoutNodes, ...gaps] }),
    };
}

/** Returns the config values to add for the cluster's custom Node names, kubelet flags and control plane taints. */
export function nodeSettingsOf(seen: Seen, config: ClusterConfig): Fields {
    const configured = kubeletFlagsOf(config);
    const flags = seen.members.map((machine) => beyond(extraFlags(machine), configured[machine.name]));
    const shared = prune(
        flags[0] ?? {},
        (flag, value) =>
            flag === "provider-id" ||
            Object.values(configured).some((each) => flag in each) ||
            flags.some((each) => flag in beyond({ [flag]: value }, each)),
    );
    const nodes = seen.members.map((machine, index): [string, Fields] => {
        const name = textAt(nodeOf(seen, machine), "metadata.name") || machine.name;
        const named = beyond({ name }, { name: machine.name, ...config.nodes[machine.name] });
        return [machine.name, { ...named, kubeletExtraArgs: beyond(flags[index] ?? {}, shared) }];
    });
    return { kubeletExtraArgs: shared, nodes: Object.fromEntries(nodes), ...controlPlaneTaints(seen, config) };
}

function extraFlags(machine: SeenMachine): Fields {
    const standard = {
        "bootstrap-kubeconfig": "/etc/kubernetes/bootstrap-kubelet.conf",
        kubeconfig: "/etc/kubernetes/kubelet.conf",
    };
    return prune(
        beyond(kubeletFlags(machine), standard),
        (flag, value) =>
            ["config", "hostname-override", "node-ip", "pod-infra-container-image", "register-with-taints"].includes(
                flag,
            ) ||
            (flag === "container-runtime-endpoint" && containerdEndpoints.some((endpoint) => endpoint === value)),
    );
}

/** The taints that all control planes have, except those that Kubernetes sets for a node's condition. */
function controlPlaneTaints(seen: Seen, config: ClusterConfig): Fields {
    const [first = [], ...others] = seen.controlPlanes.map((machine) =>
        taintList(lastingTaints(seen, machine)).filter(
            (taint) => config.nodes[machine.name]?.taints?.includes(taint) !== true,
        ),
    );
    const taints = first.filter((taint) => others.every((each) => each.includes(taint)));
    const isSame = [...taints].sort().join() === [...config.controlPlaneTaints].sort().join();
    return isSame && seen.isOurs ? {} : { controlPlaneTaints: taints };
}

function lastingTaints(seen: Seen, machine: SeenMachine): Fields[] | string[] {
    const node = nodeOf(seen, machine);
    // If pulumi-kubeadm has managed this node before, adopt only the taints that pulumi-kubeadm itself set.
    if (at(node, "metadata.annotations.pulumi-kubeadm/machine") !== undefined) {
        return textAt(node, "metadata.annotations.pulumi-kubeadm/taints").split(" ").filter(Boolean);
    }
    return itemsOf(at(node, "spec.taints"))
        .filter((taint) => !/^node\.(cloudprovider\.)?kubernetes\.io\//.test(textAt(taint, "key")))
        .map((taint) => prune(fieldsOf(taint), (field) => field === "timeAdded"));
}
