import { overrideDownloads, overrideImages } from "../../base/overrides";
import { ciliumDownloads } from "../../base/cilium";
import { inRepository } from "../../base/imageRepository";
import {
    type Architecture,
    type Download,
    downloadLines,
    flannelImages,
    metricsServerImage,
    networkPoliciesImage,
    nodeImages,
    parseDownloads,
} from "../../base/software";
import { platforms } from "../platforms/platforms";
import { addonDownloads, addonImages } from "../../config/addons";
import type { ClusterConfig } from "../../config/clusterConfig";
import { defaultRegistry } from "../../config/rules/registryMirrors";

/** A file that machines download. */
export type NeededFile = Omit<Download, "name">;

/** An image that nodes pull. */
export interface NeededImage {
    /** The image's full upstream name, such as registry.k8s.io/pause:3.10. */
    readonly name: string;
    readonly registry: string;
    readonly repository: string;
    readonly tag: string;
    readonly digest: string | undefined;
    /** The mirror URLs that containerd tries for this image, in order. */
    readonly mirrors: readonly string[];
    /** The name that nodes pull instead of `name`, if the `imageRepository` setting changes it. */
    readonly pulledAs?: string;
}

/** Whether the machines read files and images from their own file system instead of downloading them. */
export function usesFolder(config: ClusterConfig): boolean {
    return platforms[config.platform].bringsMirror === true || config.mirror?.startsWith("file://") === true;
}

/** The files that a cluster's machines download, for these CPU architectures. */
export function neededFiles(config: ClusterConfig, architectures: readonly Architecture[]): NeededFile[] {
    const ofPlatform = platforms[config.platform].software?.(config).downloads ?? [];
    const ofCilium = config.cni === "cilium" ? ciliumDownloads(config.ciliumChart) : [];
    const lines = [...downloadLines(config.kubernetesVersion), ...ofPlatform, ...ofCilium, ...addonDownloads(config)];
    return parseDownloads(overrideDownloads(lines, config.software), architectures).filter(
        ({ path }, index, all) => all.findIndex((other) => other.path === path) === index,
    );
}

/**
 * The CPU architectures that the mirror must cover. If the configuration specifies none, they are inferred from
 * `paths`, the list of files in the mirror. The fallback is amd64.
 */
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

/** The images that a cluster pulls. Images that appear only in a patch, a chart or a manifest are not included. */
export function neededImages(config: ClusterConfig): NeededImage[] {
    const overridden = (name: string): string => overrideImages(name, config.software);
    const ofKubeadm = nodeImages(config.kubernetesVersion, "control-plane").map(overridden);
    const names = [
        ...ofKubeadm
            .filter((name) => config.etcd === "stacked" || !name.includes("/etcd:"))
            .filter((name) => config.kubeProxyMode !== "none" || !name.includes("/kube-proxy:")),
        ...(config.cni === "flannel" ? flannelImages : []),
        ...(config.cni === "flannel" && config.networkPolicies === "enforced" ? [networkPoliciesImage] : []),
        ...(config.metricsServer === "installed" ? [metricsServerImage] : []),
        ...(platforms[config.platform].software?.(config).images ?? []),
    ];
    return [...names.map(overridden), ...addonImages(config)].map((name) => {
        const pulledAs = ofKubeadm.includes(name) ? inRepository(name, config.imageRepository) : name;
        const [, registry = "", repository = "", tag = "", digest] =
            /^([^/]+)\/([^:]+):([^@]+)(?:@(.+))?$/.exec(pulledAs) ?? [];
        const mirrors = config.registryMirrors[registry] ?? config.registryMirrors[defaultRegistry] ?? [];
        const image = { name, registry, repository, tag, digest, mirrors };
        // If a custom `imageRepository` has no mirrors, check for its images in the registry itself.
        // Skip localhost, because the check does not run on the node. Skip docker.io, whose API is on another host.
        const isDirect = mirrors.length === 0 && !/^(docker\.io|localhost|127\.[\d.]+)(:|$)/.test(registry);
        return pulledAs === name
            ? image
            : { ...image, pulledAs, mirrors: isDirect ? [`https://${registry}`] : mirrors };
    });
}
