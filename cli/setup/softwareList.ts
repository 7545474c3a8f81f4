import { overrideDownloads, overrideImages, type Overrides } from "../../base/overrides";
import {
    type Architecture,
    type Download,
    downloadLines,
    flannelImages,
    metricsServerImage,
    networkPoliciesImage,
    nodeImages,
    parseDownloads,
    software,
} from "../../base/software";
import { rawValue } from "../../config/readKeys";
import { nextOverrides } from "../../config/runningDefaults";
import type { StackSummary } from "../stack/summary";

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

/** The overrides that the stack's next update has. Ignores an invalid `software`, which the validation reports. */
export function overridesOf({ values, kubernetesVersion, running }: StackSummary): Overrides {
    return nextOverrides({ software: rawValue(values["software"]), kubernetesVersion }, running);
}

/** What machines need for a Kubernetes version, with any of these overrides. */
export function kubernetesSoftware(
    version: string,
    architecture: Architecture,
    choices: readonly Overrides[],
): Software {
    const images = [
        ...nodeImages(version, "control-plane"),
        ...flannelImages,
        networkPoliciesImage,
        metricsServerImage,
    ];
    return merged(
        choices.map((overrides) => ({
            files: parseDownloads(overrideDownloads(downloadLines(version), overrides), [architecture]),
            images: images.map((image) => overrideImages(image, overrides)),
        })),
    );
}

/** Joins lists without duplicates. Leaves out images with a digest, which `docker save` would lose. */
export function merged(lists: readonly Software[]): Software {
    const files = lists.flatMap((list) => list.files);
    return {
        files: [...new Map(files.map((file) => [`${file.path} ${file.sha256 ?? ""}`, file])).values()],
        images: [...new Set(lists.flatMap(({ images }) => images))].filter((image) => !image.includes("@")),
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
