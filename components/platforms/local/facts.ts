import { loadBalancer, secondLoadBalancer } from "../../../base/machinesInFront";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type Effect, effectOn } from "../../../config/effects";
import { type MachineSize, poolsOf } from "../../../config/pools";
import { differs, type PlatformChanges, type PlatformFacts } from "../platformDefinition";

/** Settings of the `local` platform, saved as a stack output so that the next `pulumi up` can detect changes. */
export interface LocalFacts extends PlatformFacts {
    readonly localSubnet?: string;
    readonly localInternet?: true;
    readonly localApiPort?: number;
    readonly localSshPort?: number;
    /** The localhost ports for HTTP and HTTPS ingress traffic; undefined if ingress is off. */
    readonly localHttpPort?: number;
    readonly localHttpsPort?: number;
    /** The number of load balancers; undefined means one. */
    readonly localLoadBalancers?: 2;
}

export function localFacts(config: ClusterConfig): LocalFacts {
    const { localSubnet, localApiPort, localSshPort, localLoadBalancers, localHttpPort, localHttpsPort } = config;
    const sizes = poolsOf(config).flatMap(({ nodes, size }) => nodes.map((name) => [name, sizeText(size)] as const));
    return {
        localSubnet,
        ...(config.localInternet === false ? {} : { localInternet: true }),
        localApiPort,
        ...(localSshPort === undefined ? {} : { localSshPort }),
        ...(localLoadBalancers === 2 ? { localLoadBalancers } : {}),
        ...(config.ingress === "traefik" ? { localHttpPort, localHttpsPort } : {}),
        sizes: Object.fromEntries(sizes),
    };
}

function sizeText({ cpus, memoryMebibytes }: MachineSize): string {
    return `${cpus ?? "any"} CPUs, ${memoryMebibytes ?? "any"} MiB`;
}

export function localChanges(before: LocalFacts, after: LocalFacts): PlatformChanges {
    const more = (after.localLoadBalancers ?? 1) - (before.localLoadBalancers ?? 1);
    // Changing a port, or turning ingress on or off, replaces the load balancer's container, because Docker cannot
    // change the published ports of an existing container.
    const togglesIngress = (before.localHttpPort === undefined) !== (after.localHttpPort === undefined);
    const portKeys = [
        ...(["localApiPort", "localHttpPort", "localHttpsPort"] as const).filter(
            (key) => after[key] !== undefined && differs(key, before, after),
        ),
        ...(togglesIngress ? ["ingress"] : []),
    ];
    return {
        balancerKeys: portKeys.length === 0 ? [] : [portKeys.join(", ")],
        refusals: [
            ...(before.localInternet === after.localInternet
                ? []
                : [
                      `localInternet: cannot become ${String(after.localInternet ?? false)} while the cluster runs, because Docker cannot change a network; remove the key, or delete the cluster and all its data with npm stop, then create a new one`,
                  ]),
            ...(more < 0
                ? [
                      "localLoadBalancers: cannot go from 2 load balancers to 1 while the cluster runs; keep 2, or delete the cluster and all its data with npm stop, then create a new one",
                  ]
                : []),
            ...(before.localSshPort === after.localSshPort
                ? []
                : [
                      `localSshPort: cannot change from ${before.localSshPort ?? "none"} to ${after.localSshPort ?? "none"} ` +
                          "while the cluster runs; restore the previous value, or delete the cluster and all its data with npm stop, then create a new one",
                  ]),
        ],
        effects: more > 0 ? pairEffects : [],
    };
}

const pairEffects: readonly Effect[] = [
    ...effectOn(
        [secondLoadBalancer],
        {
            text: "takes over the API server's IP from load-balancer as a virtual IP; open connections are dropped",
            api: "reconnect",
        },
        "localLoadBalancers",
    ),
    ...effectOn(
        [loadBalancer],
        {
            text: "the machine is replaced, and the other load balancer serves the API in the meantime",
            api: "reconnect",
        },
        "localLoadBalancers",
    ),
];
