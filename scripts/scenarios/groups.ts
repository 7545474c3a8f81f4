import { existsSync, readdirSync } from "node:fs";
import { basename } from "node:path";

export const scenarioFolder = "test/e2e/scenarios/dayTwo";

/** The scenarios that run on one cluster, in order. Each of them can also run alone, on a new cluster. */
export type Sequence = readonly string[];

/** Maps a group's name to its clusters, which are created one after the other. */
export type Groups = Readonly<Record<string, readonly Sequence[]>>;

export const groups: Groups = {
    controlPlanes: [
        [
            "migration",
            "status",
            "reboot",
            "reconfigure",
            "review",
            "scale",
            "replaceMore",
            "killedEngine",
            "lostMachine",
            "renewal",
            "restore",
            "hardening",
        ],
        // These need an older version of Kubernetes. Only a restore could return to it.
        ["years", "upgrade"],
        // Starts with the first key for Secrets, which `hardening` has rotated.
        ["rotation"],
        // Has two clusters: one with two load balancers, and one with external etcd.
        ["deadMachine"],
    ],
    etcd: [
        ["externalEtcd", "lostMembers", "restoreEtcd"],
        // Starts with one member and an older version of Kubernetes.
        ["scaleEtcd"],
        // A CA is given when the cluster is created.
        ["ownCa"],
    ],
    // Each asserts the creation of its cluster, or the first serial of its state.
    existingMachines: separately("slowBoot", "hosts", "mistakes", "safeguards", "adoptOwn"),
    oneControlPlane: [
        ["charts", "registryCa", "s3", "twoLoadBalancers", "userData"],
        ["software", "interruptions"],
        ["workerPools", "withoutNodes"],
        // Both assert addons that the first update installs, `serving` on an older version of Kubernetes.
        ...separately("app", "serving"),
    ],
    component: [["ownProgram", "repair", "componentSafeguards"]],
    // Each asserts how a cluster of its kind is created.
    creation: separately(
        "adoptKubeadm",
        "cilium",
        "closedNetwork",
        "componentAddons",
        "dualStack",
        "firstFormat",
        "fiveControlPlanes",
        "hostsEtcd",
        "hostsVirtualAddress",
        "lifeCycle",
        "newProject",
        "nextMinor",
        "ownNetwork",
        "ownServers",
        "ownSettings",
        "withoutRoutes",
    ),
    // Each simulates another computer, network or cloud.
    environment: separately(
        "cloudInit",
        "loggedIn",
        "newOpenSsh",
        "online",
        "testAws",
        "userComputer",
        "virtualMachine",
    ),
};

/** `replace` is in no group, because it only imports a test that `npm run test:e2e` runs. */
export const ungrouped = ["replace"];

/** The names of the scenario files in the current folder. */
export function scenarioNames(): string[] {
    return existsSync(scenarioFolder) ? readdirSync(scenarioFolder).map((file) => basename(file, ".ts")) : [];
}

/** Replaces the name of each group with those of its scenarios. */
export function expand(names: readonly string[], all = groups): string[] {
    return [...new Set(names.flatMap((name) => (Object.hasOwn(all, name) ? (all[name] ?? []).flat() : name)))];
}

/** Divides scenarios among clusters, in the order of their groups. A scenario without a group gets its own cluster. */
export function sequencesOf(names: readonly string[], all = groups): Sequence[] {
    const sequences = Object.values(all).flat();
    return [
        ...sequences.map((sequence) => sequence.filter((name) => names.includes(name))),
        ...separately(...names.filter((name) => !sequences.flat().includes(name))),
    ].filter(({ length }) => length > 0);
}

function separately(...names: string[]): Sequence[] {
    return names.map((name) => [name]);
}
