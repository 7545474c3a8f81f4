import type { ClusterConfig } from "../clusterConfig";
import { etcdNames } from "./etcd";
import type { PlatformTraits } from "../platformTraits";
import { nameRange, nodeRanges } from "./labels";
import { didYouMean, isDnsLabel } from "../../base/names";
import { nodeNames, poolNameOf } from "./nodes";
import { numberedNodes, toMebibytes } from "../pools";

/** Forbidden names in `workerPools`. For example, node etcd-1 of a pool "etcd" would clash with an etcd machine. */
const reservedNames = ["control-plane", "worker", "etcd", "load-balancer", "bastion"];
/**
 * Maximum length of a pool name. A node name is the pool name plus a dash and up to five digits, and must fit in a DNS
 * label (63 characters).
 */
const nameLimit = 57;
/** Minimum memory of a worker in MiB; preflight.sh checks the same limit. */
const minimumMebibytes = 900;

/** Validates the name, machine size and `maxUnavailable` of each worker pool. */
export function poolRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    return [
        ...maxUnavailableProblems("workerMaxUnavailable", config.workerMaxUnavailable),
        ...Object.entries(config.workerPools).flatMap(([name, { autoscaling, cpus, memory, maxUnavailable }]) => [
            // The pool name becomes part of each node name, so leave room for the platform's suffix. Autoscaled nodes
            // are named by instance ID instead.
            ...nameProblems(name, nameLimit - (autoscaling === undefined ? platform.nodeNameSuffix : 0)),
            ...(platform.sizeKey === "workerPools" || (cpus === undefined && memory === undefined)
                ? []
                : [`workerPools: ${name}: cpus and memory apply only to platform local; remove them`]),
            ...(cpus === 0 ? [`workerPools: ${name}: cpus: 0 is too few; use 1 or more, or leave it out`] : []),
            ...(memory === undefined ? [] : memoryProblems(`workerPools: ${name}: memory`, memory)),
            ...maxUnavailableProblems(`workerPools: ${name}: maxUnavailable`, maxUnavailable),
        ]),
    ];
}

function nameProblems(name: string, limit: number): string[] {
    if (reservedNames.includes(name)) {
        return [`workerPools: "${name}" is a reserved name; choose another name, for example general`];
    }
    return isDnsLabel(name) && name.length <= limit
        ? []
        : [
              `workerPools: "${name}" cannot be used in node names; ` +
                  `use up to ${limit} lower-case letters, digits and "-", for example gpu`,
          ];
}

function memoryProblems(key: string, memory: string): string[] {
    const size = toMebibytes(memory);
    if (Number.isNaN(size)) {
        return [`${key}: "${memory}" is not an amount of memory; for example 4Gi or 1500Mi`];
    }
    return size < minimumMebibytes
        ? [`${key}: ${memory} is less than a worker needs; use ${minimumMebibytes}Mi or more`]
        : [];
}

function maxUnavailableProblems(key: string, share: string): string[] {
    return /^([1-9]\d{0,4}|([1-9]\d?|100)%)$/.test(share)
        ? []
        : [`${key}: "${share}" is neither a positive number of nodes nor a percentage; use a value like 2 or 25%`];
}

/**
 * Validates the `withoutNodes` and `replace` lists: names must be known and unique, and `withoutNodes` may list only
 * workers.
 */
export function nodeListRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    const inFront = platform.machinesInFront(config);
    const { controlPlanes } = nodeNames(config);
    return [
        ...listProblems(config, "withoutNodes", []),
        ...config.withoutNodes
            .filter((name) => controlPlanes.includes(name))
            .map(
                (name) =>
                    `withoutNodes: ${name} is a control plane, but only workers can be listed; remove the entry ` +
                    '(to shrink the cluster, lower controlPlaneNodes; to rebuild the node, list it in "replace")',
            ),
        ...listProblems(config, "replace", [...etcdNames(config), ...inFront]),
        ...config.replace
            .filter((name) => config.withoutNodes.includes(name))
            .map((name) => `replace: ${name} is in withoutNodes too; remove it from one of the two lists`),
    ];
}

/**
 * Reports unknown and duplicate names in a list of machines. Valid names are the nodes plus `others`, such as the load
 * balancer.
 */
function listProblems(config: ClusterConfig, key: "withoutNodes" | "replace", others: readonly string[]): string[] {
    const known = [...numberedNodes(config), ...others];
    const names = config[key];
    return [...new Set(names)].flatMap((name) => {
        if (!known.includes(name)) {
            return [`${key}: "${name}" is not a node of this cluster; ${unknownNodeHint(config, name, known)}`];
        }
        return names.indexOf(name) === names.lastIndexOf(name) ? [] : [`${key}: ${name} is given more than once`];
    });
}

/**
 * The hint for an unknown machine name. If the pool exists and only the number is wrong, the hint lists the pool's
 * machines instead of suggesting a similar name.
 */
function unknownNodeHint(config: ClusterConfig, name: string, known: readonly string[]): string {
    const pool = poolNameOf(config, name);
    if (pool !== undefined) {
        const its = known.filter((each) => poolNameOf(config, each) === pool);
        return its.length === 0
            ? `the cluster has ${nodeRanges(config)}`
            : `the cluster has ${nameRange(its)}${its.length === 1 ? " only" : ""}; remove ${name} from the list`;
    }
    return didYouMean(name, known, `the cluster has ${nodeRanges(config)}`);
}
