import { createHash } from "node:crypto";
import { posix } from "node:path";
import type { ClusterConfig } from "./clusterConfig";
import type { ExtraArgs } from "./values/readers";
import { componentOf, type StaticPod, staticPods } from "./values/staticPods";

const certificateFolders = [
    "/etc/kubernetes/pki",
    "/etc/ssl/certs",
    "/etc/ca-certificates",
    "/etc/pki/ca-trust",
    "/etc/pki/tls/certs",
    "/usr/share/ca-certificates",
    "/usr/local/share/ca-certificates",
];
/**
 * The host paths that kubeadm mounts into each control plane component. It mounts some of them only if they exist on
 * the host.
 */
export const kubeadmMounts: Readonly<Record<StaticPod, readonly string[]>> = {
    apiServer: certificateFolders,
    controllerManager: [...certificateFolders, "/etc/kubernetes/controller-manager.conf"],
    scheduler: ["/etc/kubernetes/scheduler.conf"],
};

/** Normalizes a path and strips its trailing slash, so that paths can be compared. */
export function normalizePath(path: string): string {
    return posix.normalize(path).replace(/\/$/, "");
}

/** The directory at which `controlPlaneFiles` are mounted in static pods. */
export const filesFolder = "/etc/kubernetes/files";

/** Name of the volume that holds `controlPlaneFiles`. */
export const filesVolume = "control-plane-files";

type Files = ClusterConfig["controlPlaneFiles"];

/**
 * The host directory of `controlPlaneFiles`, relative to /etc/kubernetes. Its name is a hash of the contents. Changed
 * files therefore go into a new directory, and the old one stays available for a rollback.
 */
export function hostFolder(files: Files): string {
    const content = JSON.stringify(Object.entries(files).sort());
    return `pulumi-kubeadm/files/${createHash("sha256").update(content).digest("hex").slice(0, 12)}`;
}

/** The paths below `filesFolder` that these flags refer to. */
export function filesOfFlags(flags: ExtraArgs): string[] {
    return Object.entries(flags)
        .flatMap(([flag, value]) => pathsIn(flag, value))
        .filter((path) => path.startsWith(`${filesFolder}/`));
}

/** The absolute paths in a flag's value. A flag may be repeated, and some flags hold several paths. */
export function pathsIn(flag: string, value: ExtraArgs[string]): string[] {
    // These two flags hold several paths, in the formats `cert,key:domain` and `jwt,pub-key=file,priv-key=file`.
    const hasParts = ["tls-sni-cert-key", "auth-token"].includes(flag);
    return [value]
        .flat()
        .flatMap((text) => (hasParts ? text.split(/[,:=]/) : [text]))
        .filter((part) => part.startsWith("/"))
        .map(normalizePath);
}

/** kubeadm patches that mount `controlPlaneFiles` into each component whose flags refer to one of the files. */
export function filePatches(
    config: Pick<ClusterConfig, "controlPlaneFiles" | `${StaticPod}ExtraArgs`>,
): Record<string, string> {
    const hostPath = { path: `/etc/kubernetes/${hostFolder(config.controlPlaneFiles)}`, type: "Directory" };
    const seeing = staticPods.filter((pod) =>
        filesOfFlags(config[`${pod}ExtraArgs`]).some((path) => posix.basename(path) in config.controlPlaneFiles),
    );
    return Object.fromEntries(
        seeing.map((pod) => {
            const volumeMounts = [{ name: filesVolume, mountPath: filesFolder, readOnly: true }];
            const containers = [{ name: componentOf[pod], volumeMounts }];
            return [
                filePatch(pod),
                JSON.stringify({ spec: { containers, volumes: [{ name: filesVolume, hostPath }] } }),
            ];
        }),
    );
}

/**
 * The file name of the kubeadm patch that mounts `controlPlaneFiles` into a static pod.
 * Users see this name in a preview when a change to the patch will restart the pod.
 */
export function filePatch(pod: StaticPod): string {
    return `${componentOf[pod]}-controlPlaneFiles.json`;
}

/** Adds a volume that mounts a host directory at the same path in the API server pod. */
export function withApiServerVolume(
    volumes: ClusterConfig["extraVolumes"],
    { name, folder, readOnly }: { readonly name: string; readonly folder: string; readonly readOnly: boolean },
): ClusterConfig["extraVolumes"] {
    const volume = { name, hostPath: folder, mountPath: folder, readOnly, pathType: "DirectoryOrCreate" };
    return { ...volumes, apiServer: [...(volumes.apiServer ?? []), volume] };
}
