import { findMinor } from "../../base/kubernetes";
import { namesOf } from "../tables/upstream";
import { compareVersions, parseVersion } from "../values/version";
import { firstProblem } from "./checks";
import { imagesIn } from "./patchContents";

/** How many minor versions each component may lag behind the cluster, under Kubernetes' version skew policy. */
const allowedSkew: Readonly<Record<string, number>> = {
    "kube-apiserver": 0,
    "kube-controller-manager": 1,
    "kube-scheduler": 1,
    "kube-proxy": 3,
};

const containers: Readonly<Record<string, string>> = { corednsdeployment: "coredns", kubeproxydaemonset: "kube-proxy" };

/**
 * Rejects a patch whose image tag is incompatible with the Kubernetes version. The caller prefixes the returned error
 * with the patch's file name.
 */
export function patchImageProblem(patch: { target: string; content: string }, version: string): string | undefined {
    const container = containers[patch.target] ?? patch.target;
    return firstProblem(imagesIn(patch.content, container), (image) => {
        const [, tag] = /:v?([\w.-]+)$/.exec(image.replace(/@.*/, "")) ?? [];
        if (tag === undefined) {
            return undefined;
        }
        const problem =
            container === "coredns" ? corednsProblem(tag, version) : skewProblem(tag, allowedSkew[container], version);
        return problem === undefined ? undefined : `sets the image ${image}, ${problem}`;
    });
}

/**
 * Rejects a CoreDNS tag that is unknown to kubeadm or newer than kubeadm's default. On later updates, kubeadm migrates
 * the Corefile from the running CoreDNS version, and fails if that version is unknown or newer.
 */
function corednsProblem(tag: string, version: string): string | undefined {
    const own = findMinor(version)?.corednsImage;
    return own === undefined ||
        (namesOf("corednsVersions", version).includes(tag) && compareVersions(`v${tag}`, own) <= 0)
        ? undefined
        : `but kubeadm cannot migrate the Corefile from that CoreDNS version, so later updates would fail; use ${own}, or a digest without a tag`;
}

function skewProblem(tag: string, allowed: number | undefined, version: string): string | undefined {
    const behind = Number(parseVersion(version)?.minor) - Number(/^1\.(\d\d)\./.exec(tag)?.[1]);
    return allowed !== undefined && (behind < 0 || behind > allowed)
        ? `which violates the version skew policy for kubernetesVersion ${version}; use the tag v${version}`
        : undefined;
}
