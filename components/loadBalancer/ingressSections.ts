import { ingressHealthPath, ingressNodePorts, ingressPorts } from "../../base/ports";

export interface IngressBackends {
    /** The nodes that may run Traefik. A node passes the health check only while it runs a Traefik pod. */
    readonly nodes: readonly { readonly name: string; readonly address: string }[];
    /** The connection limit of each ingress port. HAProxy's remaining capacity is reserved for the Kubernetes API. */
    readonly maxConnections: number;
}

/** The haproxy.cfg sections that forward ports 80 and 443 to Traefik. The PROXY protocol preserves the client IP. */
export function ingressSections({ nodes, maxConnections }: IngressBackends): string {
    // Reasons for the settings below:
    // - The idle timeouts are just above Traefik's 180 s, so that Traefik closes idle connections cleanly.
    // - `retries` is high, because just after a reload HAProxy also tries nodes that do not run Traefik.
    // - `on-marked-down shutdown-sessions` is left out, so that a terminating Traefik pod can finish its requests.
    const section = (scheme: "http" | "https", health: (name: string) => string): string => `
listen ingress-${scheme}
    bind *:${ingressPorts[scheme]}
    maxconn ${maxConnections}
    option dontlog-normal
    option dontlognull
    timeout client 200s
    timeout server 200s
    timeout client-fin 30s
    retries 20
    balance roundrobin
    default-server send-proxy-v2 tcp-ut 5s
${nodes.map(({ name, address }) => `    server ${name} ${address}:${ingressNodePorts[scheme]} ${health(name)}`).join("\n")}
`;
    const checked = section("http", () => `check port ${ingressNodePorts.health} inter 1s fall 2 rise 1`);
    const check = `    option httpchk GET ${ingressHealthPath}\n    timeout check 3s\n`;
    return `${checked}${check}${section("https", (name) => `track ingress-http/${name}`)}`;
}
