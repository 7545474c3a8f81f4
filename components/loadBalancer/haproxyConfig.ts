import type { HaproxySettings } from "../../config/values/haproxy";
import { apiServerPort, haproxyHealthPath, haproxyMaxConnections, haproxyStatisticsPort } from "../../base/ports";
import { type IngressBackends, ingressSections } from "./ingressSections";

/** A control plane that the load balancer sends connections to. */
export interface Backend {
    readonly name: string;
    readonly address: string;
}

export interface HaproxyConfigArgs {
    readonly backends: readonly Backend[];
    readonly settings: HaproxySettings;
    /**
     * Whether HAProxy serves a health endpoint that fails when no API server is up. Failover of the virtual IP relies
     * on it.
     */
    readonly hasHealthEndpoint: boolean;
    readonly ingress?: IngressBackends | undefined;
}

/** Where HAProxy looks for the cluster's CA certificate. */
export const haproxyCaFile = "/etc/haproxy/kubernetes-ca.crt";

// The default lines of the `global` section.
const globalLines = [
    "log stdout format raw local0 info",
    `maxconn ${haproxyMaxConnections}`,
    "user haproxy",
    "group haproxy",
    "chroot /var/lib/haproxy",
];

const healthLines = `monitor-uri ${haproxyHealthPath}
monitor fail if { nbsrv(control-planes) lt 1 }`;

// Makes HAProxy drain an API server that is shutting down: the server gets no new connections but finishes its
// requests. If the health check fails for any other reason, HAProxy marks the server as down.
const drainLine = 'http-check expect error-status L7OKC ! string "[-]shutdown failed"';

/**
 * haproxy.cfg for the API servers. TLS is passed through, and only servers that pass a TLS-verified readiness check get
 * traffic.
 */
export function haproxyConfig(args: HaproxyConfigArgs): string {
    const servers = args.backends.map(({ name, address }) => `    server ${name} ${address}:${apiServerPort}`);
    // If there is only one API server, never drain or disconnect it: its clients have no other server to use.
    const [drain, ending] = servers.length > 1 ? [drainLine, " on-marked-down shutdown-sessions"] : ["", ""];
    const { global = "", defaults = "", frontend = "", backend = "", sections = "" } = args.settings;
    // Reasons for the settings below:
    // - `timeout client` and `timeout server` are long, because watches last for hours.
    // - `leastconn` rebalances connections after an API server restarts.
    // - `timeout connect` and `redispatch` retry quickly on another server. This matters because `leastconn` prefers a
    //   server that has just failed and lost its connections.
    // - Health checks tolerate a slow server, because marking it down would move all its clients to the other servers.
    // - `tcp-ut` detects a dead machine. Unlike a slow server, a dead machine does not acknowledge TCP packets.
    // - `verifyhost` names kubernetes.default.svc, because only API server certificates have that name.
    //
    // Do not add `timeout check`: HAProxy would then allow only 500 ms for a health check's TLS handshake.
    return `global${extraLines(globalLines.filter(isNotIn(global)).join("\n"))}${extraLines(global)}

defaults
    mode tcp
    log global
    option clitcpka
    option srvtcpka
    option redispatch 1
    retries 3
    timeout connect 500ms
    timeout client 4h
    timeout server 4h${extraLines(defaults)}

frontend kubernetes
    bind *:${apiServerPort}
    option tcplog
    option dontlognull
    default_backend control-planes${extraLines(frontend)}

backend control-planes
    balance leastconn
    option httpchk GET /readyz${extraLines(drain)}
    http-check expect status 200
    default-server check check-ssl verify required ca-file ${haproxyCaFile} verifyhost kubernetes.default.svc
    default-server tcp-ut 2s observe layer4 error-limit 3 on-error mark-down
    default-server inter 2s fastinter 300ms downinter 500ms fall 3 rise 1${ending}
${servers.join("\n")}${extraLines(backend)}

listen statistics
    bind 127.0.0.1:${haproxyStatisticsPort}
    mode http${args.hasHealthEndpoint ? extraLines(healthLines) : ""}
    no log
    timeout client 10s
    timeout server 10s
    stats enable
    stats uri /
    stats refresh 5s
${args.ingress === undefined ? "" : ingressSections(args.ingress)}${sections === "" ? "" : `\n${sections.trimEnd()}\n`}`;
}

/** Formats lines for appending to a section of haproxy.cfg. */
function extraLines(text: string): string {
    return text
        .split("\n")
        .filter((line) => line.trim() !== "")
        .map((line) => `\n    ${line.trim()}`)
        .join("");
}

/**
 * Returns a filter that drops a default haproxy.cfg line if the user's `text` sets the same keyword. HAProxy rejects
 * most repeated keywords in the `global` section.
 */
function isNotIn(text: string): (line: string) => boolean {
    const words = text.split("\n").map(firstWord);
    return (line) => !words.includes(firstWord(line));
}

function firstWord(line: string): string | undefined {
    return line.trim().split(/\s/)[0];
}
