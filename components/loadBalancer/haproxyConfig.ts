import type { HaproxySettings } from "../../config/values/haproxy";
import { apiServerPort, haproxyHealthPath, haproxyStatisticsPort } from "../../base/ports";

/** A control plane that the load balancer sends connections to. */
export interface Backend {
    readonly name: string;
    /** IP address. */
    readonly address: string;
}

export interface HaproxyConfigArgs {
    readonly backends: readonly Backend[];
    readonly settings: HaproxySettings;
    /** Whether it tells if it leads to any API server, by which an address moves to it or away. */
    readonly tellsHealth: boolean;
}

/** Where HAProxy looks for the cluster's CA certificate. */
export const haproxyCaFile = "/etc/haproxy/kubernetes-ca.crt";

// The limit of connections fits 20000 open files.
const globalLines = [
    "log stdout format raw local0 info",
    "maxconn 8000",
    "user haproxy",
    "group haproxy",
    "chroot /var/lib/haproxy",
];

const healthLines = `monitor-uri ${haproxyHealthPath}
monitor fail if { nbsrv(control-planes) lt 1 }`;

// An API server that shuts down gets no new connections, and answers the calls that it has. Any other failure marks it down.
const drainLine = 'http-check expect error-status L7OKC ! string "[-]shutdown failed"';

/** haproxy.cfg for the API servers: TLS passes through, and only what proves to be a ready API server is used. */
export function haproxyConfig(args: HaproxyConfigArgs): string {
    const servers = args.backends.map(({ name, address }) => `    server ${name} ${address}:${apiServerPort}`);
    // The clients of an only server have nowhere else to go.
    const [drain, ending] = servers.length > 1 ? [drainLine, " on-marked-down shutdown-sessions"] : ["", ""];
    const { global = "", defaults = "", frontend = "", backend = "", sections = "" } = args.settings;
    // Watches last for hours, and many connections start at once when an API server goes: hence long times and leastconn,
    // which evens them out again when it is back. It also has all new ones try a machine that was just lost, until checks
    // have found out: they do not wait there long, and go on to another.
    // A server that is marked down loses its connections, whose clients then burden the others. So checks are patient with a
    // busy one, and TCP finds a dead one. With `timeout check`, a check's TLS handshake would have `timeout connect` only.
    // Every API server's certificate has the name kubernetes.default.svc, and no other certificate of the CA has it.
    return `global${added(globalLines.filter(isNotIn(global)).join("\n"))}${added(global)}

defaults
    mode tcp
    log global
    option clitcpka
    option srvtcpka
    option redispatch 1
    retries 3
    timeout connect 500ms
    timeout client 4h
    timeout server 4h${added(defaults)}

frontend kubernetes
    bind *:${apiServerPort}
    option tcplog
    option dontlognull
    default_backend control-planes${added(frontend)}

backend control-planes
    balance leastconn
    option httpchk GET /readyz${added(drain)}
    http-check expect status 200
    default-server check check-ssl verify required ca-file ${haproxyCaFile} verifyhost kubernetes.default.svc
    default-server tcp-ut 2s observe layer4 error-limit 3 on-error mark-down
    default-server inter 2s fastinter 300ms downinter 500ms fall 3 rise 1${ending}
${servers.join("\n")}${added(backend)}

listen statistics
    bind 127.0.0.1:${haproxyStatisticsPort}
    mode http${args.tellsHealth ? added(healthLines) : ""}
    no log
    timeout client 10s
    timeout server 10s
    stats enable
    stats uri /
    stats refresh 5s
${sections === "" ? "" : `\n${sections.trimEnd()}\n`}`;
}

/** Lines at the end of a section. */
function added(text: string): string {
    return text
        .split("\n")
        .filter((line) => line.trim() !== "")
        .map((line) => `\n    ${line.trim()}`)
        .join("");
}

/** HAProxy takes most words of `global` once only, so those of the user take the place of these; elsewhere the last one counts. */
function isNotIn(text: string): (line: string) => boolean {
    const words = text.split("\n").map(firstWord);
    return (line) => !words.includes(firstWord(line));
}

function firstWord(line: string): string | undefined {
    return line.trim().split(/\s/)[0];
}
