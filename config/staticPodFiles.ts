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
/** What kubeadm lets each component see of its machine; some of it where it is there. */
export const seenPlaces: Readonly<Record<StaticPod, readonly string[]>> = {
    apiServer: certificateFolders,
    controllerManager: [...certificateFolders, "/etc/kubernetes/controller-manager.conf"],
    scheduler: ["/etc/kubernetes/scheduler.conf"],
};

/** A path in the one form of all that lead to the same place. */
export function plainPath(path: string): string {
    return posix.normalize(path).replace(/\/$/, "");
}

/** Folder in which static pods see the files of the key `controlPlaneFiles`. */
export const filesFolder = "/etc/kubernetes/files";

/** The volume by which they see it. */
export const filesVolume = "control-plane-files";

type Files = ClusterConfig["controlPlaneFiles"];

/**
 * Where a machine has them, below /etc/kubernetes. Other content is in another folder, so that a component which does not start
 * with it gives way to the one before, with its own files.
 */
export function hostFolder(files: Files): string {
    const content = JSON.stringify(Object.entries(files).sort());
    return `pulumi-kubeadm/files/${createHash("sha256").update(content).digest("hex").slice(0, 12)}`;
}

/** The files of that folder which flags name. */
export function filesOfFlags(flags: ExtraArgs): string[] {
    return Object.entries(flags)
        .flatMap(([flag, value]) => pathsIn(flag, value))
        .filter((path) => path.startsWith(`${filesFolder}/`));
}

/** The files that a flag names: one each time that it is given, or those among its parts. */
export function pathsIn(flag: string, value: ExtraArgs[string]): string[] {
    // cert,key:domain and jwt,pub-key=file,priv-key=file
    const hasParts = ["tls-sni-cert-key", "auth-token"].includes(flag);
    return [value]
        .flat()
        .flatMap((text) => (hasParts ? text.split(/[,:=]/) : [text]))
        .filter((part) => part.startsWith("/"))
        .map(plainPath);
}

/** kubeadm's patches by which those components see the folder that have a flag with a file in it. */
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

/** The name of such a patch, by which a preview tells why the component restarts. */
export function filePatch(pod: StaticPod): string {
    return `${componentOf[pod]}-controlPlaneFiles.json`;
}

/** Volumes with one more, by which the API server sees a folder of its machine in the same place. */
export function withApiServerVolume(
    volumes: ClusterConfig["extraVolumes"],
    { name, folder, readOnly }: { readonly name: string; readonly folder: string; readonly readOnly: boolean },
): ClusterConfig["extraVolumes"] {
    const volume = { name, hostPath: folder, mountPath: folder, readOnly, pathType: "DirectoryOrCreate" };
    return { ...volumes, apiServer: [...(volumes.apiServer ?? []), volume] };
}
