import * as pulumi from "@pulumi/pulumi";
import { ingressNodePorts } from "../../base/ports";
import { traefikOf } from "../../config/addons";
import type { ClusterConfig } from "../../config/clusterConfig";
import { traefikClass } from "../addons/traefik";
import { storageClass } from "../addons/upstreamReleases";
import type { IngressEndpoint, Platform } from "../platforms/platform";
import type { KubeadmApps } from "./args";

/**
 * Builds the output `apps`: the ingress address, and the names of the IngressClass, GatewayClass and StorageClass.
 * Returns an empty object if both ingress and storage are disabled.
 */
export function appsOutput(
    config: ClusterConfig,
    { ingress }: Platform,
): { readonly apps?: pulumi.Output<KubeadmApps> } {
    const own = describeApps(config, undefined);
    return Object.keys(own).length === 0
        ? {}
        : { apps: ingress?.apply((front) => describeApps(config, front)) ?? pulumi.output(own) };
}

export function describeApps(config: ClusterConfig, front: IngressEndpoint | undefined): KubeadmApps {
    const storage = config.storage === "local-path" ? { storageClass } : {};
    const traefik = traefikOf(config);
    if (traefik === undefined) {
        return storage;
    }
    const address = traefik.address ?? front?.address;
    const urls = traefik.address === undefined ? front?.urls : undefined;
    return {
        ...(address === undefined
            ? {}
            : { address, httpUrl: urls?.http ?? `http://${address}`, httpsUrl: urls?.https ?? `https://${address}` }),
        ingressClass: traefikClass,
        ...(config.gatewayApi === true ? { gatewayClass: traefikClass } : {}),
        nodePorts: ingressNodePorts,
        ...storage,
    };
}
