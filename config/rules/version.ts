import { findMinor, kubernetesMinors } from "../../base/kubernetes";
import { software } from "../../base/software";
import type { ClusterConfig } from "../clusterConfig";
import { parseVersion } from "../values/version";

/** Checks that `kubernetesVersion` is a full version in the supported range. */
export function versionRules({ kubernetesVersion }: Pick<ClusterConfig, "kubernetesVersion">): string[] {
    const version = parseVersion(kubernetesVersion);
    if (version === undefined) {
        return [
            `kubernetesVersion: "${kubernetesVersion}" is not a full version (major.minor.patch); use a version such as ${software.kubernetes}`,
        ];
    }
    const { minor, patch } = version;
    const firstPatch = findMinor(kubernetesVersion)?.firstPatch;
    if (firstPatch === undefined) {
        const supported = Object.keys(kubernetesMinors);
        return [
            `kubernetesVersion: ${kubernetesVersion} is not supported; use ${supported.join(", ")}, for example ${software.kubernetes}`,
        ];
    }
    return patch < firstPatch
        ? [
              `kubernetesVersion: ${kubernetesVersion} can cause kubeadm init to fail behind a load balancer ` +
                  `(kubernetes/kubernetes#138449); use 1.${minor}.${firstPatch} or newer`,
          ]
        : [];
}
