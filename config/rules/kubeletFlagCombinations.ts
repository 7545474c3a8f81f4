import { listInShort } from "../../base/problems";
import type { ClusterConfig } from "../clusterConfig";
import { kubeletFlagsOf, overriddenFields, poolKubeletFlags } from "../kubeletFlags";
import { autoscalingPools, type Pool, poolsOf } from "../pools";
import { flagField } from "../values/flagFields";
import type { ExtraArgs } from "../values/readers";
import { FieldReader } from "./combinations";
import { uncertainKubeletFields } from "./fields";
import { flagProblem } from "./flags";
import { kubeletCombinations } from "./kubeletCombinations";

/**
 * Merges each kubelet's flags into its fields, and reports the conflicts that would stop it. Each conflict is reported
 * once, with the nodes that have it.
 */
export function kubeletFlagCombinationRules(config: ClusterConfig): string[] {
    const flags = kubeletFlagsOf(config);
    const overridden = overriddenFields(config);
    if (overridden.size === 0) {
        return [];
    }
    const pools = [...poolsOf(config), ...autoscalingPools(config).map((pool) => ({ ...pool, nodes: [pool.name] }))];
    const kubelets = pools.flatMap(({ name, nodes, kubelet }) => {
        const ofPool = conflicts(config, kubelet, poolKubeletFlags(config, name), overridden);
        return nodes.map((node) => ({
            node,
            problems: node in config.nodes ? conflicts(config, kubelet, flags[node] ?? {}, overridden) : ofPool,
        }));
    });
    return [...new Set(kubelets.flatMap(({ problems }) => problems))].map((problem) => {
        const nodes = kubelets.filter(({ problems }) => problems.includes(problem)).map(({ node }) => node);
        return nodes.length === kubelets.length ? problem : `${problem} (on ${listInShort(nodes)})`;
    });
}

function conflicts(
    config: ClusterConfig,
    ofPool: Pool["kubelet"],
    flags: ExtraArgs,
    overridden: ReadonlySet<string>,
): string[] {
    // Files in that folder can set any field.
    if ("config-dir" in flags) {
        return [];
    }
    const version = config.kubernetesVersion;
    const byField = new Map(
        Object.entries(flags).flatMap(([flag, values]) => {
            const found = flagField(flag, [values].flat(), version);
            return found === undefined ? [] : [[found.field, { flag, value: found.value }] as const];
        }),
    );
    // A flag replaces its whole field. The kubelet merges only feature gates.
    const kept = [config.kubelet, ofPool].map((layer) =>
        Object.fromEntries(Object.entries(layer).filter(([field]) => field === "featureGates" || !byField.has(field))),
    );
    const layers = [...kept, Object.fromEntries([...byField].map(([field, { value }]) => [field, value]))];
    const isUncertain = (field: string): boolean => {
        const flag = byField.get(field)?.flag;
        const isInvalid = flag !== undefined && flagProblem("kubeletExtraArgs", flag, flags, version) !== undefined;
        return isInvalid || uncertainKubeletFields(config)(field, kept);
    };
    return kubeletCombinations.flatMap((rule) => {
        const fields = new FieldReader(layers);
        const problem = rule(fields, version);
        const read = [...fields.read];
        if (problem === false || !read.some((field) => overridden.has(field)) || read.some(isUncertain)) {
            return [];
        }
        const key = read.some((field) => byField.has(field)) ? "kubeletExtraArgs" : "kubelet";
        return `${key}: ${problem.replace(/\w+/g, (word) => byField.get(word)?.flag ?? word)}`;
    });
}
