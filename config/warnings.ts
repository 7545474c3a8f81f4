import { distance } from "../base/names";
import { listInShort, withoutRepeats } from "../base/problems";
import type { ClusterConfig } from "./clusterConfig";
import { kubeletFlagSources, lastValue } from "./kubeletFlags";
import { FieldReader } from "./rules/combinations";
import { ipv6SubnetsOverlap } from "./rules/dualStack";
import { podLimitProblems } from "./rules/network";
import { extraArgsKeys } from "./tables/ownFlags";
import { unusedKeyWarnings } from "./unusedKeys";
import { isOwnPod } from "./values/dns";
import { goInteger, pairsOf } from "./values/goSyntax";
import { type ExtraArgs, invisible, quoted } from "./values/readers";

/** An entry of `manifests` or `charts`. Its objects are known only for a manifest that is not downloaded. */
interface LoadedEntry {
    readonly name: string;
    readonly secrets: object;
    readonly objects?: readonly { readonly kind: string }[];
}

/** The ClusterRoles that Kubernetes has for users. */
const builtInRoles = ["view", "edit", "admin", "cluster-admin"];

/** The signals for which the kubelet has a default hard eviction threshold. */
const defaultSignals = [
    "memory.available",
    "nodefs.available",
    "nodefs.inodesFree",
    "imagefs.available",
    "imagefs.inodesFree",
];

/** Warnings about settings that are valid but probably mistakes. `typedKeys` are the keys of the stack file. */
export function configWarnings(
    config: ClusterConfig,
    typedKeys: readonly string[] = [],
    entries: readonly LoadedEntry[] = [],
): string[] {
    return withoutRepeats([
        ...unusedKeyWarnings(config, typedKeys),
        ...roleWarnings(config),
        ...dnsWarnings(config),
        ...subnetWarnings(config),
        ...entries.flatMap(placeholderWarnings),
        ...kubeletFlagSources(config).flatMap(([path, flags]) => flagWarnings(path, flags, config)),
        ...evictionWarnings("kubelet", new FieldReader([config.kubelet])),
        ...Object.entries(config.workerPools)
            .filter(([, { kubelet }]) => "evictionHard" in kubelet)
            .flatMap(([pool, { kubelet }]) =>
                evictionWarnings(`workerPools: ${pool}: kubelet`, new FieldReader([config.kubelet, kubelet])),
            ),
        ...extraArgsKeys.flatMap((key) =>
            Object.entries(config[key]).flatMap(([flag, value]) => {
                const [found] = [value].flat().join().match(invisible) ?? [];
                return found === undefined
                    ? []
                    : [`${key}: ${flag} contains the invisible character ${quoted(found)}; retype the value`];
            }),
        ),
    ]);
}

function evictionWarnings(key: string, fields: FieldReader): string[] {
    const lost = defaultSignals.filter((signal) => !(signal in fields.map("evictionHard")));
    return fields.has("evictionHard") && lost.length > 0 && fields.value("mergeDefaultEvictionSettings") === undefined
        ? [
              `${key}: evictionHard turns off the default thresholds for ${lost.join(", ")}; ` +
                  "set mergeDefaultEvictionSettings to true to keep them, or to false to silence this warning",
          ]
        : [];
}

/** Flags with which the kubelet starts, but does not do what was meant. */
function flagWarnings(path: string, flags: ExtraArgs, config: ClusterConfig): string[] {
    const signals = new Map(pairsOf([flags["eviction-hard"] ?? []].flat(), "<"));
    const lost = defaultSignals.filter((signal) => !signals.has(signal));
    return [
        ...podLimitProblems(`${path}: max-pods`, goInteger(lastValue(flags, "max-pods") ?? ""), config),
        ...(signals.size > 0 && lost.length > 0
            ? [
                  `${path}: eviction-hard turns off the thresholds for ${lost.join(", ")}; ` +
                      "list them too, or use the fields evictionHard and mergeDefaultEvictionSettings",
              ]
            : []),
    ];
}

/** Any ClusterRole may exist, so only names that resemble a built-in one are reported. */
function roleWarnings({ kubeconfigs = {} }: ClusterConfig): string[] {
    return Object.entries(kubeconfigs).flatMap(([name, { role }]) => {
        const meant = builtInRoles.find(
            (each) => distance(role.toLowerCase(), each) <= 2 && role.toLowerCase().startsWith(each.charAt(0)),
        );
        return meant === undefined || builtInRoles.includes(role)
            ? []
            : `kubeconfigs: ${name}: role: ${role} grants nothing unless you create that ClusterRole; did you mean ${meant}?`;
    });
}

/** Port 53 is refused. On another port, a sidecar from a patch could answer. */
function dnsWarnings({ dnsUpstreams = [], dnsStubDomains = {} }: ClusterConfig): string[] {
    const stubs = Object.entries(dnsStubDomains).map(
        ([domain, servers]) => [`dnsStubDomains: ${domain}`, servers] as const,
    );
    return [["dnsUpstreams", dnsUpstreams] as const, ...stubs].flatMap(([path, servers]) =>
        servers
            .filter(isOwnPod)
            .map(
                (server) => `${path}: ${server} is CoreDNS's own pod, not the node; use an address that pods can reach`,
            ),
    );
}

function subnetWarnings(config: ClusterConfig): string[] {
    return ipv6SubnetsOverlap(config)
        ? [
              `serviceSubnet: the IPv6 range of ${config.serviceSubnet} lies within podSubnet, so no node gets that part; ` +
                  "for a new cluster, prefer subnets that do not overlap",
          ]
        : [];
}

/** Looks only at Secrets. Elsewhere, `${NAME}` is usually part of a script. */
function placeholderWarnings({ name, secrets, objects = [] }: LoadedEntry): string[] {
    const text = JSON.stringify(objects.filter(({ kind }) => kind === "Secret"));
    const unset = [...new Set(text.match(/(?<=\$\{)[\w.-]+(?=\})/g))].filter((each) => !Object.hasOwn(secrets, each));
    return unset.length === 0
        ? []
        : [
              `manifests: ${name}: a Secret gets the literal text ${listInShort(unset.map((each) => `\${${each}}`))}; ` +
                  `to insert a value, set it in addonSecrets.${name} (docs/charts.md#secrets)`,
          ];
}
