/*
 * Applies the config key `software` (ADR 41). Downloads and manifests are written with the baseline versions, which
 * clusters without an override have, and pass through these functions.
 */
import { pinnedChecksums } from "./checksums";

/** A version with optional checksums, as `VERSION[@sha256:HEX]` or `VERSION[@amd64:HEX][@arm64:HEX]`, by name. */
export type Overrides = Readonly<Record<string, string | undefined>>;

/** What a new cluster gets. Raise versions here, and never in the baseline, which would change running clusters. */
export const recommended = {
    containerd: "2.3.8",
    runc: "1.4.5",
    etcd: "3.7.3",
    helm: "4.2.4",
    traefik: "3.7.23",
} as const;

/** The names of the downloads that can be overridden. */
export const programNames = ["containerd", "runc", "cni-plugins", "etcd", "helm", "ecr-credential-provider"];

/** The repository of each image that can be overridden. */
export const imageRepositories: Readonly<Record<string, string>> = {
    flannel: "ghcr.io/flannel-io/flannel",
    "flannel-cni-plugin": "ghcr.io/flannel-io/flannel-cni-plugin",
    "kube-network-policies": "registry.k8s.io/networking/kube-network-policies",
    "metrics-server": "registry.k8s.io/metrics-server/metrics-server",
    traefik: "docker.io/library/traefik",
    "local-path-provisioner": "docker.io/rancher/local-path-provisioner",
    busybox: "docker.io/library/busybox",
    "metallb-controller": "quay.io/metallb/controller",
    "metallb-speaker": "quay.io/metallb/speaker",
    "aws-cloud-controller": "registry.k8s.io/provider-aws/cloud-controller-manager",
    "aws-ebs-csi-driver": "registry.k8s.io/provider-aws/aws-ebs-csi-driver",
    "csi-provisioner": "registry.k8s.io/sig-storage/csi-provisioner",
    "csi-attacher": "registry.k8s.io/sig-storage/csi-attacher",
    "csi-resizer": "registry.k8s.io/sig-storage/csi-resizer",
    "csi-node-driver-registrar": "registry.k8s.io/sig-storage/csi-node-driver-registrar",
    livenessprobe: "registry.k8s.io/sig-storage/livenessprobe",
};

/** Stands for the publisher's checksum file in a download whose checksum the user gave. No mirror overrules that. */
export const userPinned = "pinned";

/** The version of an override, without its checksums. */
export function versionIn(overrides: Overrides | undefined, name: string): string | undefined {
    return overrides?.[name]?.split("@")[0];
}

/** The image tag of stacked etcd, if it is overridden. Kubernetes appends the revision of its image. */
export function etcdTagIn(overrides: Overrides | undefined): string | undefined {
    return versionIn(overrides, "etcd")?.concat("-0");
}

/** Replaces the tags of overridden images in an image name or a manifest. */
export function overrideImages(text: string, overrides: Overrides = {}): string {
    return text.replaceAll(
        /(?<![\w./-])([\w./-]+):(v?)\d[\w.-]*(?:@sha256:[0-9a-f]{64})?/g,
        (image, repository: string, prefix: string) => {
            const name = Object.keys(overrides).find((each) => imageRepositories[each] === repository) ?? "";
            const tag = repository === "registry.k8s.io/etcd" ? etcdTagIn(overrides) : overrides[name];
            return tag === undefined ? image : `${repository}:${prefix}${tag}`;
        },
    );
}

/** Replaces the versions and checksums of overridden programs in lines with the format of `downloadLines`. */
export function overrideDownloads(lines: readonly string[], overrides: Overrides = {}): string[] {
    return lines.map((line) => {
        const [name = "", architecture = "", path = "", sha256 = "-", checksums = "-"] = line.split(" ");
        const [version, ...pins] = overrides[name]?.split("@") ?? [];
        if (version === undefined) {
            return line;
        }
        const moved = (text: string): string => text.replaceAll(/\d+\.\d+\.\d+/g, version);
        const pin = pins.find((each) => each.startsWith("sha256:") || each.startsWith(architecture))?.split(":")[1];
        const known = moved(path) === path ? sha256 : (pinnedChecksums[moved(path)] ?? "-");
        const publisher = moved(checksums === "-" ? `${path}.sha256sum` : checksums);
        return [name, architecture, moved(path), ...(pin === undefined ? [known, publisher] : [pin, userPinned])].join(
            " ",
        );
    });
}
