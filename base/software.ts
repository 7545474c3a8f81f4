import { pinnedChecksums } from "./checksums";
import { defaultImageRepository } from "./imageRepository";
import { defaultKubernetes, findMinor, type KubernetesMinor, kubernetesMinors } from "./kubernetes";

/** Supported CPU architectures. */
export type Architecture = "arm64" | "amd64";

/**
 * The baseline versions, which a cluster has unless overrides.ts replaces them. `offline/build-mirror.sh` builds them.
 * Versions that vary with Kubernetes, such as etcd's, are in kubernetes.ts.
 */
export const software = {
    /** Default for new clusters when `kubernetesVersion` is not set. */
    kubernetes: defaultKubernetes,
    containerd: "2.3.7",
    runc: "1.4.3",
    cniPlugins: "1.9.1",
    flannel: "0.28.9",
    flannelCniPlugin: "1.9.1-flannel3",
    networkPolicies: "1.1.1",
    metricsServer: "0.9.0",
} as const;

/** The upstream names of flannel's images. */
export const flannelImages = [
    `ghcr.io/flannel-io/flannel:v${software.flannel}`,
    `ghcr.io/flannel-io/flannel-cni-plugin:v${software.flannelCniPlugin}`,
] as const;

/** The image of the addon that enforces NetworkPolicies. flannel does not enforce them itself. */
export const networkPoliciesImage = `registry.k8s.io/networking/kube-network-policies:v${software.networkPolicies}`;

export const metricsServerImage = `registry.k8s.io/metrics-server/metrics-server:v${software.metricsServer}`;

/** A release file to download. */
export interface Download<Name = "kubeadm" | "kubelet" | "kubectl" | "containerd" | "runc" | "cni-plugins" | "etcd"> {
    readonly name: Name;
    /** Host and path of the file. Its URL is `https://<path>` upstream, and `<mirror>/<path>` in a mirror. */
    readonly path: string;
    /** The file's checksum, if this project pins it. */
    readonly sha256?: string;
    /** Path of the publisher's checksum file. */
    readonly checksums: string;
}

/** Returns the versions of etcd, CoreDNS and other software for a Kubernetes version. Throws if it is unsupported. */
export function partsOf(kubernetesVersion: string): KubernetesMinor {
    const minor = findMinor(kubernetesVersion);
    if (minor === undefined) {
        const supported = Object.keys(kubernetesMinors).join(", ");
        throw new Error(
            `Kubernetes ${kubernetesVersion} is not supported; the supported minor versions are ${supported}`,
        );
    }
    return minor;
}

/** The sandbox image that kubeadm expects. It has no tag for an unsupported version, which another rule refuses. */
export function pauseImageOf(kubernetesVersion: string, imageRepository: string = defaultImageRepository): string {
    return `${imageRepository}/pause:${findMinor(kubernetesVersion)?.pauseImage ?? ""}`;
}

/** Images that a node of this role may run, under the names that kubeadm expects. CoreDNS may run on any node. */
export function nodeImages(kubernetesVersion: string, role: "control-plane" | "worker"): string[] {
    const { etcdImage, corednsImage, pauseImage } = partsOf(kubernetesVersion);
    const anywhere = [`kube-proxy:v${kubernetesVersion}`, `coredns/coredns:${corednsImage}`, `pause:${pauseImage}`];
    const onControlPlanes = [
        `etcd:${etcdImage}`,
        ...["apiserver", "controller-manager", "scheduler"].map((name) => `kube-${name}:v${kubernetesVersion}`),
    ];
    const images = role === "worker" ? anywhere : [...anywhere, ...onControlPlanes];
    return images.map((image) => `registry.k8s.io/${image}`);
}

/** All files that a machine may need for this Kubernetes version. */
export function downloads(kubernetesVersion: string, architecture: Architecture): Download[] {
    const { containerd, runc, cniPlugins } = software;
    const etcd = partsOf(kubernetesVersion).etcdRelease;
    const kubernetes = `dl.k8s.io/release/v${kubernetesVersion}/bin/linux/${architecture}`;
    const containerdFile = `containerd-${containerd}-linux-${architecture}.tar.gz`;
    const cniFile = `cni-plugins-linux-${architecture}-v${cniPlugins}.tgz`;
    const containerdRelease = githubRelease("containerd/containerd", containerd);
    const runcRelease = githubRelease("opencontainers/runc", runc);
    const cniRelease = githubRelease("containernetworking/plugins", cniPlugins);
    const etcdRelease = githubRelease("etcd-io/etcd", etcd);
    return [
        download("kubeadm", `${kubernetes}/kubeadm`, `${kubernetes}/kubeadm.sha256`),
        download("kubelet", `${kubernetes}/kubelet`, `${kubernetes}/kubelet.sha256`),
        download("kubectl", `${kubernetes}/kubectl`, `${kubernetes}/kubectl.sha256`),
        download(
            "containerd",
            `${containerdRelease}/${containerdFile}`,
            `${containerdRelease}/${containerdFile}.sha256sum`,
        ),
        download("runc", `${runcRelease}/runc.${architecture}`, `${runcRelease}/runc.sha256sum`),
        download("cni-plugins", `${cniRelease}/${cniFile}`, `${cniRelease}/${cniFile}.sha256`),
        download("etcd", `${etcdRelease}/etcd-v${etcd}-linux-${architecture}.tar.gz`, `${etcdRelease}/SHA256SUMS`),
    ];
}

function githubRelease(repository: string, version: string): string {
    return `github.com/${repository}/releases/download/v${version}`;
}

function download(name: Download["name"], path: string, checksums: string): Download {
    const sha256 = pinnedChecksums[path];
    return sha256 === undefined ? { name, path, checksums } : { name, path, sha256, checksums };
}

/** Parses lines in the format of `downloadLines`, and returns the files for these CPU architectures. */
export function parseDownloads(lines: readonly string[], architectures: readonly Architecture[]): Download<string>[] {
    return lines
        .map((line) => line.split(" "))
        .filter(([, architecture]) => architectures.some((each) => each === architecture))
        .map(([name = "", , path = "", sha256 = "-", checksums = ""]) => ({
            name,
            path,
            checksums,
            ...(sha256 === "-" ? {} : { sha256 }),
        }));
}

/**
 * The downloads of a Kubernetes version, one line each, for the shell scripts. The fields are name, architecture, path,
 * checksum ("-" if not pinned) and checksum file.
 */
export function downloadLines(kubernetesVersion: string): string[] {
    return (["amd64", "arm64"] as const).flatMap((architecture) =>
        downloads(kubernetesVersion, architecture).map(({ name, path, sha256, checksums }) =>
            [name, architecture, path, sha256 ?? "-", checksums].join(" "),
        ),
    );
}
