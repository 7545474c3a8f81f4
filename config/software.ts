/* Decides which versions a cluster gets (ADR 41). */
import { helmVersion, traefikVersion } from "../base/addonSoftware";
import { findMinor, minorOf } from "../base/kubernetes";
import { type Overrides, recommended, versionIn } from "../base/overrides";
import { software as baseline } from "../base/software";
import { compareVersions } from "./values/version";

/** The fields that decide a cluster's versions. Both its configuration and its output `facts` have them. */
export interface Versioned {
    readonly kubernetesVersion?: string | undefined;
    readonly etcd?: string | undefined;
    readonly software?: Overrides | undefined;
}

/** The overrides that apply where the key `software` is silent. `running` is empty for a new cluster. */
export function defaultOverrides(kubernetesVersion: string, running: Versioned = {}): Overrides {
    const isNew = !running.kubernetesVersion;
    const kept: Overrides = isNew ? recommended : (running.software ?? {});
    if (minorOf(running.kubernetesVersion ?? "") === minorOf(kubernetesVersion)) {
        return kept;
    }
    // etcd and the cloud controller follow the minor version of Kubernetes.
    const others = Object.entries(kept).filter(([name]) => name !== "etcd" && name !== "aws-cloud-controller");
    const usual = versionsOf({ kubernetesVersion }).etcd;
    const etcd = [kept["etcd"] ?? "", recommended.etcd]
        .filter((each) => minorOf(each) === minorOf(usual) && compareVersions(each.replace(/@.*/, ""), usual) > 0)
        .sort(compareVersions)
        .at(-1);
    return { ...Object.fromEntries(others), ...(etcd === undefined ? {} : { etcd }) };
}

/** The versions that a cluster has of the software in `recommended`. */
export function versionsOf({
    kubernetesVersion = "",
    etcd,
    software,
}: Versioned): Record<keyof typeof recommended, string> {
    const { etcdRelease = "", etcdImage = "" } = findMinor(kubernetesVersion) ?? {};
    return {
        containerd: versionIn(software, "containerd") ?? baseline.containerd,
        runc: versionIn(software, "runc") ?? baseline.runc,
        etcd: versionIn(software, "etcd") ?? (etcd === "external" ? etcdRelease : etcdImage.replace(/-\d+$/, "")),
        helm: versionIn(software, "helm") ?? helmVersion,
        traefik: versionIn(software, "traefik") ?? traefikVersion,
    };
}

/** The software that is older than in a new cluster with the same version of Kubernetes. */
export function outdatedSoftware(cluster: Versioned): { name: string; version: string; newer: string }[] {
    const wanted = defaultOverrides(cluster.kubernetesVersion ?? "");
    return Object.entries(versionsOf(cluster))
        .map(([name, version]) => ({ name, version, newer: wanted[name] ?? version }))
        .filter(({ version, newer }) => compareVersions(version, newer) < 0);
}

/** Refuses an etcd of another minor version than Kubernetes expects. */
export function softwareRules({ kubernetesVersion = "", software }: Versioned): string[] {
    const [given, usual] = [versionIn(software, "etcd"), minorOf(versionsOf({ kubernetesVersion }).etcd)];
    return given === undefined || usual === "" || minorOf(given) === usual
        ? []
        : [
              `software: etcd: ${given} does not fit Kubernetes ${kubernetesVersion}; use a release of ${usual}, or remove the entry`,
          ];
}
