import { isDeepStrictEqual } from "node:util";
import { listInShort } from "../base/problems";
import { isDualStack } from "../base/subnet";
import { awsKeys } from "../components/platforms/aws/settings";
import { hostsKeys } from "../components/platforms/hosts/settings";
import { localKeys } from "../components/platforms/local/settings";
import type { ClusterConfig } from "./clusterConfig";
import { defaults } from "./defaults";
import { isGiven, rawValue } from "./readKeys";
import { isInS3 } from "./values/s3";

/** Keys or fields that have no effect if `isUnused`. `when` completes "has no effect". */
type Condition = readonly [names: readonly string[], isUnused: boolean, when: string];

/** Refuses to create containers for a stack that describes other machines. Use it only for a new cluster. */
export function missingPlatformProblems(values: Readonly<Record<string, unknown>>): string[] {
    const has = (key: string): boolean => isGiven(rawValue(values[key])) && rawValue(values[key]) !== "[]";
    const [key, platform] = has("hosts") ? ["hosts", "hosts"] : ["awsZones", "aws"];
    return has(key) && !has("platform")
        ? [
              `platform: is not set, so ${key} would be ignored and the cluster would run in Docker on this computer; ` +
                  `set "platform: ${platform}", or "platform: local" if you want that`,
          ]
        : [];
}

/**
 * Names the keys that have no effect, in one line for each reason. Pulumi fills in defaults, so a key with its default
 * value counts only if it is among the stack file's `typedKeys`.
 */
export function unusedKeyWarnings(config: ClusterConfig, typedKeys: readonly string[]): string[] {
    const unset = new Map<string, unknown>(Object.entries(defaults));
    const pending = new Set(
        Object.entries(config)
            .filter(([key, value]) => typedKeys.includes(key) || !isDeepStrictEqual(value, unset.get(key)))
            .filter(([, value]) => !["[]", "{}"].includes(rawValue(value)))
            .map(([key]) => key),
    );
    const ofKeys = [...platformConditions(config), ...featureConditions(config)].map(
        ([keys, isUnused, when]): Condition => [keys.filter((key) => isUnused && pending.delete(key)), isUnused, when],
    );
    return [...ofKeys, ...fieldConditions(config)]
        .filter(([names, isUnused]) => isUnused && names.length > 0)
        .map(([names, , when]) => `${listInShort(names)}: ${names.length === 1 ? "has" : "have"} no effect ${when}`);
}

function platformConditions({ platform }: ClusterConfig): Condition[] {
    return Object.entries({ local: localKeys, hosts: hostsKeys, aws: awsKeys }).map(([owner, keys]) => [
        // The tunnel of platform aws uses localApiPort too.
        Object.keys(keys).filter((key) => key !== "localApiPort" || platform !== "aws"),
        owner !== platform,
        `on platform ${platform}, only with "platform: ${owner}"`,
    ]);
}

function featureConditions(config: ClusterConfig): Condition[] {
    const usesS3 = config.etcdSnapshots.to !== undefined || isInS3(config.restoreFrom ?? "");
    return [
        [["etcdNodes"], config.etcd !== "external", 'without "etcd: external", which only a new cluster can choose'],
        [
            ["workerLabels", "workerTaints", "workerMaxUnavailable"],
            config.workerNodes === 0,
            "while the pool worker has no nodes",
        ],
        [["kubeProxy"], config.kubeProxyMode === "none", 'with "kubeProxyMode: none"'],
        [
            ["localHttpPort", "localHttpsPort", "awsPublicIngress", "awsIngressCidrs"],
            config.ingress !== "traefik",
            'without "ingress: traefik"',
        ],
        [
            ["awsAllowedCidrs"],
            config.awsBastion !== undefined && !config.awsPublicEndpoint,
            'with awsBastion, unless you set "awsPublicEndpoint: true"',
        ],
        [["noProxy"], config.httpProxy === undefined, "without httpProxy"],
        [["restoreFromCluster"], config.restoreFrom === undefined, "without restoreFrom"],
        [
            ["etcdSnapshotsLogin", "etcdSnapshotsReadLogin", "etcdSnapshotsKey"],
            !usesS3,
            "without etcdSnapshots.to, or an s3:// URL in restoreFrom",
        ],
    ];
}

function fieldConditions(config: ClusterConfig): Condition[] {
    const { platform, hosts, awsMachines, patches, nodes, withoutNodes } = config;
    return [
        [
            Object.keys(hosts).flatMap((name) => (hosts[name]?.ipv6Address ? `hosts.${name}.ipv6Address` : [])),
            platform === "hosts" && !isDualStack(config),
            "without IPv6 CIDRs in podSubnet and serviceSubnet",
        ],
        [
            "etcd" in awsMachines ? ["awsMachines.etcd"] : [],
            platform === "aws" && config.etcd !== "external",
            'without "etcd: external"',
        ],
        [
            Object.keys(patches).flatMap((file) => (file.startsWith("kubeproxy") ? `patches.${file}` : [])),
            config.kubeProxyMode === "none",
            'with "kubeProxyMode: none"',
        ],
        [withoutNodes.flatMap((name) => (name in nodes ? `nodes.${name}` : [])), true, "on a node in withoutNodes"],
    ];
}
