import { IPv4, IPv6 } from "ipaddr.js";
import type { ClusterConfig } from "../clusterConfig";
import { hostHint, isDnsSubdomain, isHost } from "../../base/names";

/** Validates the config keys that hold a host name, port or URL, such as `controlPlaneEndpoint` and `certSANs`. */
export function addressRules(config: ClusterConfig): string[] {
    return [
        ...endpointRules(config),
        ...(isDnsSubdomain(config.dnsDomain)
            ? []
            : [
                  `dnsDomain: "${config.dnsDomain}" is not a lower-case DNS name; ${hostHint(config.dnsDomain, "cluster.local")}`,
              ]),
        ...(["certSANs", "etcdCertSANs"] as const).flatMap((key) =>
            (config[key] ?? [])
                .filter((name) => !IPv6.isValid(name) && !isHost(name.replace(/^\*\./, "")))
                .map(
                    (name) =>
                        `${key}: "${name}" is neither an IP address nor a DNS name; ${hostHint(name, "api.example.com")}`,
                ),
        ),
        ...portRules("localApiPort", config.localApiPort),
        ...mirrorRules(config.mirror),
    ];
}

/** Validates `controlPlaneEndpoint`, independently of the platform. */
export function endpointRules({ controlPlaneEndpoint: endpoint }: ClusterConfig): string[] {
    if (endpoint === undefined) {
        return [];
    }
    const { host, port } = endpointParts(endpoint);
    if (!isHost(host)) {
        return [
            `controlPlaneEndpoint: "${endpoint}" is not in the form host or host:port; ${hostHint(endpoint, "api.example.com:6443")}`,
        ];
    }
    const problem = portProblem(port) ?? loopbackProblem(host);
    return problem === undefined ? [] : [`controlPlaneEndpoint: ${problem}`];
}

/** Splits `host:port`. The host is empty if the endpoint does not have that form. */
export function endpointParts(endpoint: string): { host: string; port: number } {
    const [, host = "", port = ""] = /^(.*):(\d{1,5})$/.exec(endpoint) ?? [];
    return { host, port: Number(port) };
}

function loopbackProblem(host: string): string | undefined {
    const isSelf = IPv4.isValidFourPartDecimal(host)
        ? ["loopback", "unspecified"].includes(IPv4.parse(host).range())
        : /(^|\.)localhost$/.test(host);
    return isSelf
        ? `${host} is local to each machine; use a name or an address that all machines can reach`
        : undefined;
}

export function portRules(key: string, port: number): string[] {
    const problem = portProblem(port);
    return problem === undefined ? [] : [`${key}: ${problem}`];
}

/** Validates a port number. Returns the error message, or undefined if valid. */
export function portProblem(port: number): string | undefined {
    return Number.isInteger(port) && port >= 1 && port <= 65535 ? undefined : `${port} is not a port; use 1 to 65535`;
}

function mirrorRules(mirror: string | undefined): string[] {
    return mirror === undefined || (/^(https?:\/\/[^\s?#]+$|file:\/\/\S)/.test(mirror) && URL.canParse(mirror))
        ? []
        : [`mirror: "${mirror}" is not a base URL; for example https://mirror.example.com or file:///srv/mirror`];
}
