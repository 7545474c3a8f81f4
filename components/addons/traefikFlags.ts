import { IPv4 } from "ipaddr.js";
import { ingressPorts } from "../../base/ports";

export interface TraefikFlagArgs {
    /** The address to publish in the status of Ingresses and Gateways; undefined if it is not known. */
    readonly address: string | undefined;
    readonly proxies: readonly string[];
    readonly hasGatewayApi: boolean;
    /** How long a terminating pod keeps accepting connections after its health check starts to fail. */
    readonly drainSeconds: number;
    /** The user's Traefik flags, which override the generated flags. */
    readonly flags: Readonly<Record<string, string>>;
}

/**
 * Traefik's container ports. Gateways normally listen on 80 and 443, and Traefik rejects a Gateway listener unless
 * the container listens on the same port.
 */
export const entryPoints = { web: ingressPorts.http, websecure: ingressPorts.https, traefik: 8080 } as const;
/** How long a terminating pod waits for in-flight requests after `drainSeconds` have passed. */
export const finishSeconds = 30;

export function traefikFlags({ address, proxies, hasGatewayApi, drainSeconds, flags }: TraefikFlagArgs): string[] {
    const reported = (flag: string): string[] =>
        address === undefined ? [] : [`${flag}.${IPv4.isValidFourPartDecimal(address) ? "ip" : "hostname"}=${address}`];
    const all = [
        "global.checkNewVersion=false",
        "global.sendAnonymousUsage=false",
        "log.level=WARN",
        "ping=true",
        ...Object.entries(entryPoints).flatMap(([name, port]) =>
            [
                `address=:${port}`,
                `transport.lifeCycle.requestAcceptGraceTimeout=${drainSeconds}s`,
                `transport.lifeCycle.graceTimeOut=${finishSeconds}s`,
                ...(proxies.length === 0 ? [] : [`proxyProtocol.trustedIPs=${proxies.join(",")}`]),
            ].map((flag) => `entryPoints.${name}.${flag}`),
        ),
        "entryPoints.websecure.http.tls=true",
        "providers.kubernetesIngress=true",
        ...reported("providers.kubernetesIngress.ingressEndpoint"),
        ...(hasGatewayApi
            ? ["providers.kubernetesGateway=true", ...reported("providers.kubernetesGateway.statusAddress")]
            : []),
        ...Object.entries(flags).map((entry) => entry.join("=")),
    ];
    // Deduplicate by lowercase flag name, since Traefik ignores case. Escape $, or Kubernetes would expand $(NAME).
    return [
        ...new Map(all.map((flag) => [flag.split("=")[0]?.toLowerCase(), `--${flag.split("$").join("$$")}`])).values(),
    ];
}
