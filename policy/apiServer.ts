import { parse } from "yaml";
import { isObject } from "../base/isObject";
import { documentType, fromLines } from "../base/sharedDocuments";
import { known, type Resource } from "./resource";

export const clusterType = "pulumi-kubeadm:index:KubeadmCluster";

/** The API server settings that the policy pack checks. */
export interface ApiServer {
    /** The Kubernetes version, such as `v1.37.1`. */
    readonly version: string;
    /** The names of the API server's extra flags, such as `audit-log-path`. */
    readonly flags: readonly string[];
}

/**
 * Reads the API server settings from a KubeadmCluster, or from the Pulumi resource that holds kubeadm's
 * ClusterConfiguration. Returns undefined for other resources.
 */
export function apiServerOf(resource: Resource): ApiServer | undefined {
    if (resource.type === clusterType) {
        // The cast is safe: KubeadmCluster either omits this output or registers a plain ApiServer value.
        return known(resource.props, "apiServer") as ApiServer | undefined;
    }
    const text = resource.type === documentType ? known(resource.props, "clusterConfiguration") : undefined;
    const configuration: unknown = typeof text === "string" ? parse(fromLines(text)) : undefined;
    if (!isObject(configuration)) {
        return undefined;
    }
    const { kubernetesVersion, apiServer } = configuration;
    const extraArgs = isObject(apiServer) && Array.isArray(apiServer["extraArgs"]) ? apiServer["extraArgs"] : [];
    return { version: String(kubernetesVersion), flags: extraArgs.filter(isObject).map(({ name }) => String(name)) };
}
