import { isDnsSubdomain } from "../../base/names";
import { listInShort } from "../../base/problems";
import type { ClusterConfig } from "../clusterConfig";
import type { PlatformTraits } from "../platformTraits";
import { poolsOf } from "../pools";
import { etcdNames } from "./etcd";

/** Node names are limited to 63 characters, because they are also used as the label kubernetes.io/hostname. */
const lengthLimit = 63;

/** The node names that the user chose, by machine name. */
export function customNames(config: ClusterConfig): Record<string, string> {
    const entries = nodeMachines(config).map((machine) => [machine, config.nodes[machine]?.name ?? machine] as const);
    return Object.fromEntries(entries.filter(([machine, name]) => name !== machine));
}

/** Checks that the user's node names are valid and unique. */
export function customNameRules(config: ClusterConfig, platform: PlatformTraits): string[] {
    const names = customNames(config);
    if (platform.surges && Object.keys(names).length > 0) {
        return [
            `nodes: ${listInShort(Object.keys(names))}: name: cannot be used on platform ${config.platform}, which generates node names so that a node and its replacement can coexist; leave it out`,
        ];
    }
    const machines = [...nodeMachines(config), ...etcdNames(config), ...platform.machinesInFront(config)];
    return Object.entries(names).flatMap(([machine, name]) => {
        const subject = `nodes: ${machine}: name: ${JSON.stringify(name)}`;
        if (!isDnsSubdomain(name) || name.length > lengthLimit) {
            return [
                `${subject} is not a valid node name; ` +
                    `use up to ${lengthLimit} letters, digits, "-" and ".", for example db1.example.com`,
            ];
        }
        const owner = machines.includes(name) ? name : machines.find((other) => names[other] === name);
        return owner === machine ? [] : [`${subject} is already used by machine ${owner ?? name}; use a unique name`];
    });
}

function nodeMachines(config: ClusterConfig): string[] {
    return poolsOf(config).flatMap(({ nodes }) => nodes);
}
