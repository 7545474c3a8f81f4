import type { HttpProxy } from "../components/machine/httpProxy";
import type { ClusterConfig } from "./clusterConfig";

const localAddresses = ["localhost", "127.0.0.1", "169.254.0.0/16"];
const privateNetworks = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"];

/**
 * The HTTP proxy settings of the machines. NO_PROXY does not list individual nodes. If it did, adding a node would
 * change NO_PROXY and restart services on all other nodes.
 */
export function proxyOf(config: ClusterConfig): HttpProxy | undefined {
    if (config.httpProxy === undefined) {
        return undefined;
    }
    const siteAddresses = config.noProxy ?? [...privateNetworks, ...mirrorHosts(config)];
    return {
        url: config.httpProxy,
        exceptions: [...new Set([...localAddresses, ...clusterAddresses(config), ...siteAddresses])],
    };
}

/** The CIDRs and DNS suffixes of pods and Services, as entries of NO_PROXY. */
export function clusterAddresses({
    podSubnet,
    serviceSubnet,
    dnsDomain,
}: Pick<ClusterConfig, "podSubnet" | "serviceSubnet" | "dnsDomain">): string[] {
    return [...podSubnet.split(","), ...serviceSubnet.split(","), ".svc", `.${dnsDomain}`];
}

function mirrorHosts({ mirror = "", registryMirrors }: ClusterConfig): string[] {
    const urls = [mirror, ...Object.values(registryMirrors).flat()].filter((url) => url.startsWith("http"));
    return urls.map((url) => new URL(url).hostname).sort();
}
