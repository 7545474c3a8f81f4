import { type KubernetesMinor, minorOf } from "../../base/kubernetes";
import { compareVersions } from "../../config/values/version";

/** Kubernetes releases three minors a year. */
const monthsBetweenMinors = 4;

/**
 * Returns the entry of `minors` for a Kubernetes version. Derives a missing entry from the previous minor version.
 * @param constants The text of kubeadm's constants.go in that version.
 */
export function recordFor(
    version: string,
    constants: string,
    minors: Readonly<Record<string, KubernetesMinor>>,
): KubernetesMinor {
    const corednsImage = constant(constants, "CoreDNSVersion");
    const pauseImage = constant(constants, "PauseVersion");
    const existing = minors[minorOf(version)];
    if (existing !== undefined) {
        if (existing.corednsImage !== corednsImage || existing.pauseImage !== pauseImage) {
            throw new Error(
                `kubeadm ${version} uses CoreDNS ${corednsImage} and pause ${pauseImage}, but base/kubernetes.ts has ` +
                    `${existing.corednsImage} and ${existing.pauseImage}; update that file first`,
            );
        }
        return existing;
    }
    const previous = minors[`1.${Number(version.split(".")[1]) - 1}`];
    if (previous === undefined) {
        throw new Error(
            `${version} cannot be added, because the previous minor version is not supported (supported: ${Object.keys(minors).join(", ")})`,
        );
    }
    const etcdImage = constant(constants, "DefaultEtcdVersion");
    const endOfLife = new Date(previous.endOfLife);
    endOfLife.setUTCMonth(endOfLife.getUTCMonth() + monthsBetweenMinors);
    // A Kubernetes upgrade must never downgrade external etcd. So use the newer of two etcd versions: kubeadm's
    // default, and the one used with the previous Kubernetes minor version.
    const etcdRelease =
        compareVersions(releaseOf(etcdImage), previous.etcdRelease) > 0 ? releaseOf(etcdImage) : previous.etcdRelease;
    return {
        firstPatch: 0,
        endOfLife: endOfLife.toISOString().slice(0, 10),
        awsCloudController: previous.awsCloudController,
        etcdImage,
        corednsImage,
        pauseImage,
        etcdRelease,
        etcdMinimum:
            minorOf(etcdImage) === minorOf(previous.etcdImage) ? previous.etcdMinimum : releaseOf(previous.etcdImage),
    };
}

function constant(source: string, name: string): string {
    const value = new RegExp(`^\\s*${name} += "(.+)"`, "m").exec(source)?.[1];
    if (value === undefined) {
        throw new Error(`kubeadm's constants.go does not define ${name}`);
    }
    return value;
}

function releaseOf(imageTag: string): string {
    return imageTag.replace(/-\d+$/, "");
}
