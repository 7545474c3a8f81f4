import {
    type Architecture,
    type Download,
    downloads,
    flannelImages,
    metricsServerImage,
    networkPoliciesImage,
    nodeImages,
    software,
} from "../../base/software";

/** Files and images that belong in a mirror. */
export interface Software {
    readonly files: readonly Download<string>[];
    readonly images: readonly string[];
}

export const noSoftware: Software = { files: [], images: [] };

/** Returns `version`, or the default Kubernetes version if it is empty. */
export function versionOrDefault(version: string): string {
    return version === "" ? software.kubernetes : version;
}

/** What machines need for a Kubernetes version. */
export function kubernetesSoftware(version: string, architecture: Architecture): Software {
    return {
        files: downloads(version, architecture),
        images: [...nodeImages(version, "control-plane"), ...flannelImages, networkPoliciesImage, metricsServerImage],
    };
}

/**
 * The output of `prepare --list-software`: one "NAME PATH SHA256 CHECKSUM-FILE" line per file, and one "image NAME" line
 * per image. SHA256 is "-" if no checksum is pinned.
 */
export function softwareList({ files, images }: Software): string {
    return [
        ...files.map(({ name, path, sha256 = "-", checksums }) => `${name} ${path} ${sha256} ${checksums}`),
        ...images.map((image) => `image ${image}`),
    ].join("\n");
}
