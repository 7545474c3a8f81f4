import { ciliumDownloads } from "../base/cilium";
import {
    type Architecture,
    type Download,
    downloadLines,
    flannelImages,
    metricsServerImage,
    networkPoliciesImage,
    nodeImages,
} from "../base/software";
import { platforms } from "../components/platforms/platforms";
import type { ClusterConfig } from "../config/clusterConfig";
import { allOthers } from "../config/rules/registryMirrors";

/** A file that machines download. */
export type NeededFile = Omit<Download, "name">;

/** An image that nodes pull. */
export interface NeededImage {
    /** As manifests have it. */
    readonly name: string;
    readonly registry: string;
    readonly repository: string;
    readonly tag: string;
    readonly digest: string | undefined;
    /** URLs that containerd asks for it, in this order. */
    readonly mirrors: readonly string[];
}

/** Whether machines have files and images in a folder of their own, and ask no server for them. */
export function usesFolder(config: ClusterConfig): boolean {
    return platforms[config.platform].bringsMirror === true || config.mirror?.startsWith("file://") === true;
}

/** The files of a cluster whose machines have these architectures. */
export function neededFiles(config: ClusterConfig, architectures: readonly Architecture[]): NeededFile[] {
    const ofPlatform = platforms[config.platform].software?.(config).downloads ?? [];
    const ofCilium = config.cni === "cilium" ? ciliumDownloads(config.ciliumChart) : [];
    return [...downloadLines(config.kubernetesVersion), ...ofPlatform, ...ofCilium]
        .map((line) => line.split(" "))
        .filter(([, architecture]) => architectures.some((each) => each === architecture))
        .filter(([, , path], index, all) => all.findIndex(([, , other]) => other === path) === index)
        .map(([, , path = "", sha256 = "-", checksums = ""]) => ({
            path,
            checksums,
            ...(sha256 === "-" ? {} : { sha256 }),
        }));
}

/** The architecture that the platform knows; else those of the files that a mirror has; else the most common one. */
export function architecturesOf(config: ClusterConfig, paths: readonly string[]): Architecture[] {
    const known = platforms[config.platform].software?.(config).architecture;
    if (known !== undefined) {
        return [known];
    }
    const found = (["amd64", "arm64"] as const).filter((each) =>
        paths.some((path) => path.endsWith(`/${each}/kubeadm`)),
    );
    return found.length === 0 ? ["amd64"] : found;
}

/** The images of a cluster, without those that its patches or the chart of Cilium name. */
export function neededImages(config: ClusterConfig): NeededImage[] {
    const names = [
        ...nodeImages(config.kubernetesVersion, "control-plane")
            .filter((name) => config.etcd === "stacked" || !name.includes("/etcd:"))
            .filter((name) => config.kubeProxyMode !== "none" || !name.includes("/kube-proxy:")),
        ...(config.cni === "flannel" ? flannelImages : []),
        ...(config.cni === "flannel" && config.networkPolicies === "enforced" ? [networkPoliciesImage] : []),
        ...(config.metricsServer === "installed" ? [metricsServerImage] : []),
        ...(platforms[config.platform].software?.(config).images ?? []),
    ];
    return names.map((name) => {
        const [, registry = "", repository = "", tag = "", digest] =
            /^([^/]+)\/([^:]+):([^@]+)(?:@(.+))?$/.exec(name) ?? [];
        const mirrors = config.registryMirrors[registry] ?? config.registryMirrors[allOthers] ?? [];
        return { name, registry, repository, tag, digest, mirrors };
    });
}
