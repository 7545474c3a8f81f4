import type { ClusterConfig } from "../clusterConfig";
import { filesFolder, filesVolume, normalizePath } from "../staticPodFiles";
import { staticPods } from "../values/staticPods";

/** Checks that `controlPlaneFiles` has plain file names, and that no extra volume conflicts with its mount. */
export function controlPlaneFileRules({ controlPlaneFiles, extraVolumes }: ClusterConfig): string[] {
    const files = Object.keys(controlPlaneFiles);
    const hiding = staticPods.filter((pod) =>
        extraVolumes[pod]?.some(
            ({ name, mountPath }) => name === filesVolume || normalizePath(mountPath) === filesFolder,
        ),
    );
    return [
        ...(files.length === 0 ? [] : hiding).map(
            (pod) =>
                `extraVolumes: ${pod}: the name ${filesVolume} and the path ${filesFolder} are reserved for controlPlaneFiles; use another name and mountPath`,
        ),
        ...files
            .filter((name) => !/^\w[\w.-]*$/.test(name))
            .map((name) => `controlPlaneFiles: "${name}" is not a valid file name; use a name like audit-policy.yaml`),
    ];
}
