import { isDualStack } from "../../base/subnet";
import { filesOfFlags } from "../../config/staticPodFiles";
import { namesWith } from "../../config/key";
import { clusterKeys, keys } from "../../config/keys";
import { staticPods } from "../../config/values/staticPods";
import { compareVersions, parseVersion } from "../../config/values/version";
import { ciliumRules } from "./cilium";
import { type ClusterFacts, parseFacts } from "./clusterFacts";
import { encryptionRules } from "./encryption";
import { cloudProviderRules, renamingRules } from "./registration";
import { parallelismRules, platformChanges, replacedNodes, replacementRules } from "./replacements";
import { isRestored, namesOf, restoreRules } from "./restores";

/**
 * Reasons to refuse the configured change, each with a safe alternative; empty if the change is allowed.
 *
 * @param before - describes the deployed cluster (stack output `facts`); undefined if no update has completed
 * @param after - describes the cluster as it is now configured
 * @param parallelism - Pulumi's limit on parallel operations
 */
export function validateUpdate(before: unknown, after: ClusterFacts, parallelism = Infinity): string[] {
    if (before === undefined) {
        return [];
    }
    const known = parseFacts(before);
    if (known === undefined) {
        return [
            'this version of pulumi-kubeadm cannot read the output "facts", which describes the deployed cluster; ' +
                "use the version that made the last update, or a newer one",
        ];
    }
    return [...rules.flatMap((rule) => rule(known, after)), ...parallelismRules(known, after, parallelism)];
}

type Rule = (before: ClusterFacts, after: ClusterFacts) => string[];

const rules: readonly Rule[] = [
    immutableFields,
    dualStackRules,
    cloudProviderRules,
    renamingRules,
    serviceAccountTokenRules,
    encryptionRules,
    (before, after) => [...(platformChanges(before, after).refusals ?? [])],
    controlPlaneRules,
    flagFileRules,
    versionRules,
    ciliumRules,
    upgradeAndResizeRules,
    replacementRules,
    restoreRules,
];

/** Refuses changes to the settings that kubeadm cannot change in a running cluster. */
function immutableFields(before: ClusterFacts, after: ClusterFacts): string[] {
    const defaultAdvice = "restore the previous value, or create a second stack and move the workloads";
    const { endpointAdvice = defaultAdvice } = platformChanges(before, after);
    return namesWith(keys, "fixed")
        .filter((key) => before[key] !== after[key])
        .filter((key) => !(togglesDualStack(before, after) && (key === "podSubnet" || key === "serviceSubnet")))
        .filter((key) => before.platform === after.platform || key in clusterKeys)
        .map(
            (key) =>
                `${key}: ${before[key] ?? "none"} cannot become ${after[key] ?? "none"}, because this key ${keys[key].fixed}; ` +
                (key === "controlPlaneEndpoint" ? endpointAdvice : defaultAdvice),
        );
}

/** Refuses to add or remove IPv6, or to change the IPv6 address of a running node. */
function dualStackRules(before: ClusterFacts, after: ClusterFacts): string[] {
    if (togglesDualStack(before, after)) {
        return [
            `podSubnet: ${before.podSubnet} cannot become ${after.podSubnet}; dual stack cannot be turned ${isDualStack(after) ? "on" : "off"} later, ` +
                "because Kubernetes assigns each node its pod CIDRs only once; restore podSubnet and serviceSubnet, or create a second stack and move the workloads",
        ];
    }
    return Object.entries(before.ipv6Addresses ?? {}).flatMap(([name, address]) => {
        const wanted = after.ipv6Addresses?.[name] ?? address;
        return wanted === address || isRestored(before, after) || replacedNodes(before, after).includes(name)
            ? []
            : [
                  `hosts: ${name}: ipv6Address: ${address} cannot become ${wanted} on a running node; add ${name} to the "replace" list`,
              ];
    });
}

function togglesDualStack(before: ClusterFacts, after: ClusterFacts): boolean {
    return isDualStack(before) !== isDualStack(after);
}

/**
 * Refuses to remove the issuer of the current service account tokens, or to remove all current audiences. The tokens of
 * running pods name that issuer and those audiences, and would be rejected until they are refreshed.
 */
function serviceAccountTokenRules(before: ClusterFacts, next: ClusterFacts): string[] {
    // A changed `dnsDomain` is refused by another rule, so ignore it here.
    const after = { ...next, dnsDomain: before.dnsDomain };
    const [issuer = ""] = issuersOf(before);
    const audiences = audiencesOf(before);
    if (isRestored(before, after)) {
        return [];
    }
    if (!issuersOf(after).includes(issuer)) {
        return [rejectedTokensMessage("service-account-issuer", `issued by ${issuer}`, [...issuersOf(after), issuer])];
    }
    return audiencesOf(after).some((each) => audiences.includes(each))
        ? []
        : [
              rejectedTokensMessage("api-audiences", `issued for ${audiences.join(", ")}`, [
                  ...audiencesOf(after),
                  ...audiences,
              ]),
          ];
}

function rejectedTokensMessage(flag: string, description: string, instead: readonly string[]): string {
    return (
        `apiServerExtraArgs: ${flag}: this change would invalidate the service account tokens of running pods, which were ${description}; ` +
        `list the new values before the old ones: [${instead.join(", ")}]; ` +
        "remove the old values after a day, when the tokens have been refreshed"
    );
}

function issuersOf({ settings, dnsDomain }: ClusterFacts): string[] {
    const { "service-account-issuer": given } = settings.apiServerExtraArgs;
    return [given ?? `https://kubernetes.default.svc.${dnsDomain}`].flat();
}

/** The audiences of service account tokens: the API server's `--api-audiences` if set, otherwise the token issuers. */
function audiencesOf(facts: ClusterFacts): string[] {
    const { "api-audiences": given } = facts.settings.apiServerExtraArgs;
    return given === undefined ? issuersOf(facts) : [given].flat().flatMap((text) => text.split(","));
}

/**
 * Refuses an update that removes every existing control plane, because one must stay to keep the etcd data.
 * One is enough: etcd members leave one at a time, so the quorum shrinks with them.
 */
function controlPlaneRules(before: ClusterFacts, after: ClusterFacts): string[] {
    return before.controlPlaneNodes.some((name) => after.controlPlaneNodes.includes(name))
        ? []
        : [
              `controlPlaneNodes: none of ${before.controlPlaneNodes.join(", ")} would remain; ` +
                  "add the new control planes first, and remove the old ones in a second update",
          ];
}

/**
 * Refuses an update that both adds control planes and stops using a file, such as an audit policy. A new control plane
 * starts with the cluster's old flags, which would point to a file that it does not have.
 */
function flagFileRules(before: ClusterFacts, after: ClusterFacts): string[] {
    const replaced = replacedNodes(before, after);
    const joining = after.controlPlaneNodes.filter(
        (name) => replaced.includes(name) || !before.controlPlaneNodes.includes(name),
    );
    if (joining.length === 0 || isRestored(before, after)) {
        return [];
    }
    return staticPods.flatMap((pod) => {
        const key = `${pod}ExtraArgs` as const;
        const kept = filesOfFlags(after.settings[key]);
        const gone = filesOfFlags(before.settings[key]).filter((file) => !kept.includes(file));
        return gone.length === 0
            ? []
            : [
                  `${key}: this update stops using ${gone.join(", ")}, which new control planes (${joining.join(", ")}) ` +
                      "still need because they join with the cluster's old flags; split this into two updates",
              ];
    });
}

function versionRules(before: ClusterFacts, after: ClusterFacts): string[] {
    return isRestored(before, after) ? [] : versionChangeProblems(before.kubernetesVersion, after.kubernetesVersion);
}

/**
 * Refuses downgrades and skipped minor versions. Reports only the first problem, because two pieces of advice could
 * contradict each other.
 */
export function versionChangeProblems(from: string, to: string): string[] {
    const reason = downgrade(from, to) ?? skippedMinor(from, to);
    return reason === undefined ? [] : [`kubernetesVersion: ${from} cannot become ${to}, because ${reason}`];
}

function downgrade(before: string, after: string): string | undefined {
    return compareVersions(before, after) > 0
        ? `Kubernetes cannot be downgraded; use ${before} or later, or set restoreFrom to an etcd snapshot taken on the version that you want to go back to`
        : undefined;
}

function skippedMinor(before: string, after: string): string | undefined {
    const [from, to] = [minorOf(before), minorOf(after)];
    return to > from + 1 ? `minor versions cannot be skipped; upgrade to 1.${from + 1} first` : undefined;
}

/** Refuses an upgrade that also adds nodes or removes control planes. `restoreRules` checks etcd restores instead. */
function upgradeAndResizeRules(before: ClusterFacts, after: ClusterFacts): string[] {
    if (before.kubernetesVersion === after.kubernetesVersion || isRestored(before, after)) {
        return [];
    }
    const known = namesOf(before);
    // An upgrade must not add nodes, because they would run a newer version than the API servers.
    const added = namesOf(after).filter((name) => !known.includes(name));
    // An upgrade must not remove control planes. They would stay on the old version, which stops kubeadm from
    // upgrading CoreDNS and kube-proxy.
    const gone = before.controlPlaneNodes.filter((name) => !after.controlPlaneNodes.includes(name));
    return [
        ...(added.length === 0
            ? []
            : [
                  `kubernetesVersion: an upgrade and new nodes (${added.join(", ")}) cannot be combined in one update; ` +
                      "upgrade first, then add the nodes",
              ]),
        ...(gone.length === 0
            ? []
            : [
                  `kubernetesVersion: an upgrade and the removal of control planes (${gone.join(", ")}) cannot be combined in one update; ` +
                      "upgrade first, then remove the control planes",
              ]),
    ];
}

function minorOf(version: string): number {
    return parseVersion(version)?.minor ?? 0;
}
