import { loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type MachineSize, poolsOf } from "../../../config/pools";
import { differs, type PlatformChanges, type PlatformFacts } from "../platformDefinition";

/** What the next update of a cluster on platform local needs to know of it. */
export interface LocalFacts extends PlatformFacts {
    readonly localSubnet?: string;
    readonly localApiPort?: number;
    readonly localSshPort?: number;
    /** Absent for a single one. */
    readonly localLoadBalancers?: 2;
}

export function localFacts(config: ClusterConfig): LocalFacts {
    const { localSubnet, localApiPort, localSshPort, localLoadBalancers } = config;
    const sizes = poolsOf(config).flatMap(({ nodes, size }) => nodes.map((name) => [name, sizeText(size)] as const));
    return {
        localSubnet,
        localApiPort,
        ...(localSshPort === undefined ? {} : { localSshPort }),
        ...(localLoadBalancers === 2 ? { localLoadBalancers } : {}),
        sizes: Object.fromEntries(sizes),
    };
}

function sizeText({ cpus, memoryMebibytes }: MachineSize): string {
    return `${cpus ?? "any"} CPUs, ${memoryMebibytes ?? "any"} MiB`;
}

export function localChanges(before: LocalFacts, after: LocalFacts): PlatformChanges {
    const more = (after.localLoadBalancers ?? 1) - (before.localLoadBalancers ?? 1);
    return {
        balancerKeys: differs("localApiPort", before, after) ? ["localApiPort"] : [],
        refusals: [
            ...(more < 0
                ? ["localLoadBalancers: 2 cannot become 1 while the cluster runs; keep 2, or run npm stop first"]
                : []),
            ...(before.localSshPort === after.localSshPort
                ? []
                : [
                      `localSshPort: ${before.localSshPort ?? "none"} cannot become ${after.localSshPort ?? "none"} ` +
                          "while the cluster runs; set it back, or run npm stop first",
                  ]),
        ],
        effects: more > 0 ? pairEffects : [],
    };
}

const pairEffects = [
    `${secondLoadBalancer}: it takes the address of the API, and connections break once (localLoadBalancers)`,
    `${loadBalancer}: another one comes in its place, and the other one serves the API until then (localLoadBalancers)`,
];
