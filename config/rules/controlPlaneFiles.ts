import type { ClusterConfig } from "../clusterConfig";
import { filesFolder, filesVolume, normalizePath } from "../staticPodFiles";
import { staticPods } from "../values/staticPods";

/**
 * Checks that the keys of `controlPlaneFiles` are file names, not paths. Also checks that `extraVolumes` does not use
 * the volume name or mount path reserved for those files.
 */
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
