import { filesOfFlags } from "../config/staticPodFiles";
import { namesWith } from "../config/key";
import { clusterKeys, keys } from "../config/keys";
import { staticPods } from "../config/values/staticPods";
import { compareVersions, parseVersion } from "../config/values/version";
import { ciliumChange } from "./cilium";
import { type ClusterFacts, recorded } from "./clusterFacts";
import { secretsStayReadable } from "./encryption";
import { engineRules, platformChanges, replacedNodes, replacementRules } from "./replacements";
import { isRestored, namesOf, restoreRules } from "./restores";

/**
 * Why a cluster must not become the one that is configured, each with the safe way; empty when it may.
 * `before` is what the stack's output holds, undefined for a cluster that was never completed; `stepsAtOnce` is how many the
 * engine takes.
 */
export function refusals(before: unknown, after: ClusterFacts, stepsAtOnce = Infinity): string[] {
    if (before === undefined) {
        return [];
    }
    const known = recorded(before);
    if (known === undefined) {
        return [
            "facts: what this stack recorded of its cluster is not readable by this version of the program; " +
                "use the version that made the last update, or a newer one",
        ];
    }
    return [...rules.flatMap((rule) => rule(known, after)), ...engineRules(known, after, stepsAtOnce)];
}

type Rule = (before: ClusterFacts, after: ClusterFacts) => string[];

const rules: readonly Rule[] = [
    immutableFields,
    tokensStay,
    secretsStayReadable,
    (before, after) => [...(platformChanges(before, after).refusals ?? [])],
    controlPlanesStay,
    filesOfFlagsStay,
    versionChange,
    ciliumChange,
    oneAtATime,
    replacementRules,
    restoreRules,
];

/** What kubeadm cannot change in a running cluster. */
function immutableFields(before: ClusterFacts, after: ClusterFacts): string[] {
    const another = "set it back, or make a second stack and move the workloads";
    const { endpointAdvice = another } = platformChanges(before, after);
    return namesWith(keys, "fixed")
        .filter((key) => before[key] !== after[key])
        .filter((key) => before.platform === after.platform || key in clusterKeys)
        .map(
            (key) =>
                `${key}: ${before[key] ?? "none"} cannot become ${after[key] ?? "none"}, it ${keys[key].fixed}; ` +
                (key === "controlPlaneEndpoint" ? endpointAdvice : another),
        );
}

/**
 * Tokens of running pods name the first issuer, and those whom they are for: without these, all of them are refused until they
 * are renewed.
 */
function tokensStay(before: ClusterFacts, next: ClusterFacts): string[] {
    // Another domain is refused for itself.
    const after = { ...next, dnsDomain: before.dnsDomain };
    const [issuer = ""] = issuersOf(before);
    const audiences = audiencesOf(before);
    if (isRestored(before, after)) {
        return [];
    }
    if (!issuersOf(after).includes(issuer)) {
        return [refusedTokens("service-account-issuer", `of ${issuer}`, [...issuersOf(after), issuer])];
    }
    return audiencesOf(after).some((each) => audiences.includes(each))
        ? []
        : [refusedTokens("api-audiences", `for ${audiences.join(", ")}`, [...audiencesOf(after), ...audiences])];
}

function refusedTokens(flag: string, are: string, instead: readonly string[]): string {
    return (
        `apiServerExtraArgs: ${flag}: tokens of running pods are ${are}, and would be refused; ` +
        `write [${instead.join(", ")}], and take the last off the list after a day`
    );
}

function issuersOf({ settings, dnsDomain }: ClusterFacts): string[] {
    const { "service-account-issuer": given } = settings.apiServerExtraArgs;
    return [given ?? `https://kubernetes.default.svc.${dnsDomain}`].flat();
}

/** The issuers, unless a flag names others. */
function audiencesOf(facts: ClusterFacts): string[] {
    const { "api-audiences": given } = facts.settings.apiServerExtraArgs;
    return given === undefined ? issuersOf(facts) : [given].flat().flatMap((text) => text.split(","));
}

/**
 * Control planes leave one at a time, each only while etcd's other members are healthy, so going from 5 or 3 to 1
 * keeps quorum at every step. It takes one that stays: it alone holds the data when the others have left.
 */
function controlPlanesStay(before: ClusterFacts, after: ClusterFacts): string[] {
    return before.controlPlaneNodes.some((name) => after.controlPlaneNodes.includes(name))
        ? []
        : [
              `controlPlaneNodes: none of ${before.controlPlaneNodes.join(", ")} would stay; ` +
                  "keep them while the others are added, and take them out in a second update",
          ];
}

/** A control plane joins with the flags that the cluster has so far, and with the files that are configured now. */
function filesOfFlagsStay(before: ClusterFacts, after: ClusterFacts): string[] {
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
                  `${key}: flags cannot lose a file (${gone.join(", ")}) in the update in which control planes join ` +
                      `(${joining.join(", ")}), for these begin with the flags before; make it two updates`,
              ];
    });
}

/** The first reason that applies: a later one would give advice that the earlier one takes back. */
function versionChange(before: ClusterFacts, after: ClusterFacts): string[] {
    if (isRestored(before, after)) {
        return [];
    }
    const reason = [downgrade, skippedMinor]
        .map((rule) => rule(before.kubernetesVersion, after.kubernetesVersion))
        .find((each) => each !== undefined);
    return reason === undefined
        ? []
        : [`kubernetesVersion: ${before.kubernetesVersion} cannot become ${after.kubernetesVersion}, ${reason}`];
}

function downgrade(before: string, after: string): string | undefined {
    return compareVersions(before, after) > 0
        ? `Kubernetes has no downgrade; set ${before} or a later version, or restore a snapshot of that one with it`
        : undefined;
}

function skippedMinor(before: string, after: string): string | undefined {
    const [from, to] = [minorOf(before), minorOf(after)];
    return to > from + 1 ? `minors cannot be skipped; go to 1.${from + 1} first` : undefined;
}

/**
 * A machine that joins is of the new version at once, and those that it joins are not yet. A control plane that leaves does so
 * at the end, with the version before, and kubeadm's addons wait for all API servers. In a restore all machines are new.
 */
function oneAtATime(before: ClusterFacts, after: ClusterFacts): string[] {
    if (before.kubernetesVersion === after.kubernetesVersion || isRestored(before, after)) {
        return [];
    }
    const known = namesOf(before);
    const added = namesOf(after).filter((name) => !known.includes(name));
    const gone = before.controlPlaneNodes.filter((name) => !after.controlPlaneNodes.includes(name));
    return [
        ...(added.length === 0
            ? []
            : [
                  `kubernetesVersion: an upgrade and new nodes (${added.join(", ")}) cannot be one update; ` +
                      "upgrade first, then add them",
              ]),
        ...(gone.length === 0
            ? []
            : [
                  `kubernetesVersion: an upgrade and fewer control planes (${gone.join(", ")}) cannot be one update; ` +
                      "upgrade first, then take them out",
              ]),
    ];
}

function minorOf(version: string): number {
    return parseVersion(version)?.minor ?? 0;
}
