import type { HttpProxy } from "../components/machine/httpProxy";
import type { ClusterConfig } from "./clusterConfig";

const ofMachine = ["localhost", "127.0.0.1", "169.254.0.0/16"];
const privateNetworks = ["10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16"];

/** The proxy of the machines. Its exceptions name no node, so a cluster grows without a restart of the others. */
export function proxyOf(config: ClusterConfig): HttpProxy | undefined {
    if (config.httpProxy === undefined) {
        return undefined;
    }
    const ofCluster = [config.podSubnet, config.serviceSubnet, ".svc", `.${config.dnsDomain}`];
    const ofSite = config.noProxy ?? [...privateNetworks, ...mirrorHosts(config)];
    return { url: config.httpProxy, exceptions: [...new Set([...ofMachine, ...ofCluster, ...ofSite])] };
}

function mirrorHosts({ mirror = "", registryMirrors }: ClusterConfig): string[] {
    const urls = [mirror, ...Object.values(registryMirrors).flat()].filter((url) => url.startsWith("http"));
    return urls.map((url) => new URL(url).hostname).sort();
}
