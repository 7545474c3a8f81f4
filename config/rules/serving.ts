import { IPv4 } from "ipaddr.js";
import { ipv4Part } from "../../base/subnet";
import { haproxyMaxConnections, ingressNodePorts } from "../../base/ports";
import { ingressCapacity, traefikOf } from "../addons";
import type { ClusterConfig } from "../clusterConfig";
import { boundsOf } from "../values/addressRanges";

/** The number of HAProxy connections that are reserved for the API server, and so unavailable to ingress traffic. */
const apiConnections = 2000;

/** Traefik flags that the user must not set, because the Service, the probes and the load balancer rely on them. */
const fixedFlags = /^(entrypoints\.(web|websecure|traefik)\.address|ping(\..*)?|configfile)$/i;

export function ingressRules(config: ClusterConfig): string[] {
    const settings = traefikOf(config);
    if (settings === undefined) {
        return config.traefik === undefined
            ? []
            : ['traefik: has no effect without "ingress: traefik"; enable ingress, or remove the traefik key'];
    }
    const { replicas = 1, flags, maxConnections } = settings;
    const capacity = ingressCapacity(config);
    return [
        ...(capacity === 0 ? ["ingress: Traefik needs a node without taints; add a node, or remove a taint"] : []),
        ...(capacity > 0 && replicas > capacity
            ? [`traefik: replicas: ${replicas} exceeds the number of nodes without taints; use 1 to ${capacity}`]
            : []),
        ...Object.keys(flags)
            .filter((name) => fixedFlags.test(name))
            .map((name) => `traefik: flags: ${name} could break Traefik's ports or health checks; leave it out`),
        ...haproxyProblems(config, maxConnections),
        ...nodePortProblems(config),
    ];
}

function haproxyProblems(
    { haproxy: { global = "", sections = "", frontend = "" } }: ClusterConfig,
    perPort: number,
): string[] {
    const total = Number(/^\s*maxconn\s+(\d+)/m.exec(global)?.[1] ?? haproxyMaxConnections);
    const needed = 2 * perPort + apiConnections;
    const taken =
        `${frontend}\n${sections}`.match(
            /^[ \t]*(bind\s+\S*:(80|443)|(listen|frontend|backend)\s+ingress-https?)(?![^\s,])/gm,
        ) ?? [];
    return [
        ...(needed > total
            ? [
                  `traefik: maxConnections: ${perPort} per port leaves the API server too few of HAProxy's ` +
                      `${total} connections; lower maxConnections, or set "maxconn ${needed}" in haproxy.global`,
              ]
            : []),
        ...taken.map(
            (line) => `haproxy: "${line.trim()}" conflicts with a line that is generated for Traefik; remove your line`,
        ),
    ];
}

function nodePortProblems({ apiServerExtraArgs }: ClusterConfig): string[] {
    const range = String(apiServerExtraArgs["service-node-port-range"] ?? "");
    const [, first, sign, second] = /^(\d+)([-+])(\d+)$/.exec(range) ?? [];
    const last = Number(second) + (sign === "+" ? Number(first) : 0);
    const ports = Object.values(ingressNodePorts);
    return ports.some((port) => port < Number(first) || port > last)
        ? [
              `ingress: Traefik needs the node ports ${ports.join(", ")}, but service-node-port-range is ${range}; widen that range`,
          ]
        : [];
}

/**
 * Checks that `loadBalancerAddresses` overlap neither each other nor addresses in use. `used` holds the addresses and
 * ranges that the platform occupies; its keys are the labels to show in error messages.
 */
export function addressPoolRules(config: ClusterConfig, used: Readonly<Record<string, string | undefined>>): string[] {
    const { loadBalancerAddresses: ranges = [] } = config;
    return ranges.flatMap((range, index) => {
        const { podSubnet, serviceSubnet, controlPlaneEndpoint } = config;
        const others = [
            ...Object.entries({
                ...used,
                podSubnet: ipv4Part(podSubnet),
                serviceSubnet: ipv4Part(serviceSubnet),
                controlPlaneEndpoint: controlPlaneEndpoint?.split(":")[0],
            }),
            ...ranges.slice(0, index).map((earlier) => ["an earlier entry", earlier] as const),
        ];
        const [first, last] = boundsOf(range);
        const [what, value = ""] =
            others.find(
                ([, other = ""]) => isRange(other) && boundsOf(other)[0] <= last && first <= boundsOf(other)[1],
            ) ?? [];
        return what === undefined
            ? []
            : [`loadBalancerAddresses: ${range} overlaps ${what} (${value}); choose unused addresses`];
    });
}

/** Whether the text is a valid IPv4 address, CIDR or range. */
function isRange(text: string): boolean {
    return IPv4.isValidCIDRFourPartDecimal(text) || text.split("-").every((end) => IPv4.isValidFourPartDecimal(end));
}
