/** The Kubernetes version that a new cluster gets if `kubernetesVersion` is not set. */
export const defaultKubernetes = "1.37.3";

/** Everything that depends on the Kubernetes minor version, except the tables in config/tables/generated. */
export interface KubernetesMinor {
    /**
     * The oldest supported patch release. Earlier ones have a bug: `kubeadm init` can fail if the load balancer does
     * not yet forward to the new API server.
     */
    readonly firstPatch: number;
    /** The end-of-life date from https://kubernetes.io/releases/. */
    readonly endOfLife: string;
    /**
     * Image tag of the AWS cloud controller manager, for this Kubernetes minor version or the previous one.
     * Pick a tag that the KubeOne project uses, because some releases have no image.
     */
    readonly awsCloudController: string;
    /** Image tag of stacked etcd. */
    readonly etcdImage: string;
    /** The CoreDNS image tag that kubeadm expects. */
    readonly corednsImage: string;
    /** The pause image tag that kubeadm expects. containerd uses the same tag for its sandbox image. */
    readonly pauseImage: string;
    /** The etcd version to download. It provides the external etcd server, and the tools etcdctl and etcdutl. */
    readonly etcdRelease: string;
    /** The oldest etcd version from which an upgrade to this minor is safe, according to etcd's upgrade guides. */
    readonly etcdMinimum: string;
}

/**
 * The supported Kubernetes minor versions, oldest first. `offline/add-kubernetes.sh` appends new ones. Image tags are
 * kubeadm's defaults, except that 1.35 and 1.36 use a newer etcd, which the upgrade to 1.37 requires.
 */
export const kubernetesMinors: Readonly<Record<string, KubernetesMinor>> = {
    "1.35": {
        firstPatch: 5,
        endOfLife: "2027-02-28",
        awsCloudController: "v1.35.2@sha256:5a5d4e5942ad078a184c12bf5435f8226ccb157ee15e9e1f87c183a4bf4b8f1a",
        etcdImage: "3.6.11-0",
        corednsImage: "v1.13.1",
        pauseImage: "3.10.1",
        etcdRelease: "3.6.14",
        etcdMinimum: "3.5.32",
    },
    "1.36": {
        firstPatch: 1,
        endOfLife: "2027-06-28",
        awsCloudController: "v1.36.1@sha256:bea2cdab2bf136f7fe69ca1767c9cda2b28a6470bf908bda299ec34764fd7ed4",
        etcdImage: "3.6.11-0",
        corednsImage: "v1.14.2",
        pauseImage: "3.10.2",
        etcdRelease: "3.6.14",
        etcdMinimum: "3.5.32",
    },
    "1.37": {
        firstPatch: 0,
        endOfLife: "2027-10-28",
        awsCloudController: "v1.37.0@sha256:af3cbf70e40471e334bacddb7f35bf7ade422bf2f23bc4b47513bea3f3ef1875",
        etcdImage: "3.7.0-0",
        corednsImage: "v1.14.6",
        pauseImage: "3.10.2",
        etcdRelease: "3.7.3",
        etcdMinimum: "3.6.11",
    },
    "1.38": {
        firstPatch: 0,
        endOfLife: "2028-02-28",
        awsCloudController: "v1.37.0@sha256:af3cbf70e40471e334bacddb7f35bf7ade422bf2f23bc4b47513bea3f3ef1875",
        etcdImage: "3.7.3-0",
        corednsImage: "v1.15.0",
        pauseImage: "3.10.2",
        etcdRelease: "3.7.3",
        etcdMinimum: "3.6.11",
    },
};

/** The `kubernetesMinors` entry for a version such as `1.37.1` or `v1.37.1`; undefined if unsupported. */
export function findMinor(version: string): KubernetesMinor | undefined {
    return kubernetesMinors[minorOf(version)];
}

/** "1.37" for `1.37.1` or `v1.37.1`; empty for text that is not a version. */
export function minorOf(version: string): string {
    return /^v?(\d+\.\d+)/.exec(version)?.[1] ?? "";
}
