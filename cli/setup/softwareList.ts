import {
    type Architecture,
    downloads,
    flannelImages,
    metricsServerImage,
    networkPoliciesImage,
    nodeImages,
    software,
} from "../../base/software";

/** Returns `version`, or the default Kubernetes version if it is empty. */
export function versionOrDefault(version: string): string {
    return version === "" ? software.kubernetes : version;
}

/**
 * Builds the input for scripts/download-mirror.sh: one "NAME PATH SHA256 CHECKSUM-FILE" line per file, and one "image
 * NAME" line per image. SHA256 is "-" if no checksum is pinned.
 */
export function softwareList(version: string, architecture: Architecture): string {
    const kubernetes = versionOrDefault(version);
    const files = downloads(kubernetes, architecture).map(({ name, path, sha256, checksums }) =>
        [name, path, sha256 ?? "-", checksums].join(" "),
    );
    const images = [
        ...nodeImages(kubernetes, "control-plane"),
        ...flannelImages,
        networkPoliciesImage,
        metricsServerImage,
    ].map((image) => `image ${image}`);
    return [...files, ...images].join("\n");
}
