import { IPv4 } from "ipaddr.js";
import { ipv4Part } from "../../base/subnet";
import type { ClusterConfig } from "../clusterConfig";
import { serverParts } from "../values/dns";

/** Refuses DNS forwarding that would loop, or that would never be used. */
export function dnsRules({
    dnsUpstreams = [],
    dnsStubDomains = {},
    dnsDomain,
    serviceSubnet,
}: ClusterConfig): string[] {
    const loops = (key: string, servers: readonly string[]): string[] =>
        servers
            .filter((server) => serverParts(server).address === clusterDns(ipv4Part(serviceSubnet)))
            .map(
                (server) =>
                    `${key}: ${server} is the cluster's own DNS Service, so queries would loop; use another server`,
            );
    return [
        ...loops("dnsUpstreams", dnsUpstreams),
        ...Object.entries(dnsStubDomains).flatMap(([domain, servers]) =>
            `.${domain}`.endsWith(`.${dnsDomain}`)
                ? [
                      `dnsStubDomains: ${domain} is part of the cluster's own DNS domain; use a domain outside ${dnsDomain}`,
                  ]
                : loops(`dnsStubDomains: ${domain}`, servers),
        ),
    ];
}

/** The cluster IP of the kube-dns Service. kubeadm uses the tenth address of the Service subnet. */
function clusterDns(subnet: string): string | undefined {
    return IPv4.isValidCIDR(subnet)
        ? IPv4.networkAddressFromCIDR(subnet)
              .toString()
              .replace(/\d+$/, (last) => String(Number(last) + 10))
        : undefined;
}
