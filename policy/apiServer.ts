import { parse } from "yaml";
import { isObject, known, type Resource } from "./resource";

export const clusterType = "pulumi-kubeadm:index:KubeadmCluster";

/** The API server settings that the policy pack checks. */
export interface ApiServer {
    /** For example `v1.37.1`. */
    readonly version: string;
    /** Flag names, without dashes or values. */
    readonly flags: readonly string[];
}

/**
 * Whether a resource is the first control plane. Policies check only that one, since all have the same settings. Inside
 * a KubeadmCluster, the resource's name is prefixed with the component's name.
 */
export function isFirstControlPlane({ type, name }: Resource): boolean {
    return type === "kubeadm:index:Node" && /(^|-)control-plane-1$/.test(name);
}

/** Reads the API server's version and flags from a Pulumi resource: the first control plane, or a KubeadmCluster. */
export function apiServerOf(resource: Resource): ApiServer | undefined {
    if (resource.type === clusterType) {
        // The cast is safe: KubeadmCluster either omits this output or registers a plain ApiServer value.
        return known(resource.props, "apiServer") as ApiServer | undefined;
    }
    const text = isFirstControlPlane(resource) ? known(resource.props, "clusterConfiguration") : undefined;
    const configuration: unknown = typeof text === "string" ? parse(text) : undefined;
    if (!isObject(configuration)) {
        return undefined;
    }
    const { kubernetesVersion, apiServer } = configuration;
    const extraArgs = isObject(apiServer) && Array.isArray(apiServer["extraArgs"]) ? apiServer["extraArgs"] : [];
    return { version: String(kubernetesVersion), flags: extraArgs.filter(isObject).map(({ name }) => String(name)) };
}
