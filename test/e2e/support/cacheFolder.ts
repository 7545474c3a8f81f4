import { homedir } from "node:os";
import { join } from "node:path";

/** The cache of the project's scripts. A Docker daemon that they start also keeps its data here. */
export function cacheFolder(): string {
    return (
        process.env["PULUMI_KUBEADM_CACHE"] ??
        join(process.env["XDG_CACHE_HOME"] ?? join(homedir(), ".cache"), "pulumi-kubeadm")
    );
}
