import assert from "node:assert/strict";
import { get } from "node:http";
import { uptime } from "node:os";
import { type Call, type Calls, firstFailures, sumOf } from "../../support/calls";
import { lengthOf } from "../../support/spans";
import type { LocalCluster } from "./cluster";
import { pause, waitFor } from "./command";

/** The kinds of request that the workload sends continuously. */
export const uses = ["dns", "service", "nodePort"] as const;

export type Use = (typeof uses)[number];

interface Report extends Calls {
    readonly firstFailures: readonly string[];
}

const name = "workload";
const port = 8080;
const limitSeconds = 1;
const callsPerSecond = 5;

/** A shell command that succeeds if the web server at "ADDRESS PORT" returns 200. Static busybox's wget is broken. */
export function asks(place: string): string {
    return `printf 'GET / HTTP/1.0\\r\\n\\r\\n' | busybox nc -w ${limitSeconds} ${place} | busybox grep -q ' 200 '`;
}

/** Serves a page, and keeps resolving a name and fetching the page through the Service. Logs one line per call. */
const script = `
busybox mkdir -p /tmp/site && echo here >/tmp/site/index.html
busybox httpd -p ${port} -h /tmp/site
look_up() { busybox timeout ${limitSeconds} busybox nslookup ${name}.default.svc.cluster.local; }
call() { ${asks(`"$WORKLOAD_SERVICE_HOST" ${port}`)}; }
ask() {
  use=$1; shift
  while true; do
    read -r began _ </proc/uptime
    if "$@" >/dev/null 2>&1; then answer=answered; else answer=failed; fi
    read -r ended _ </proc/uptime
    echo "$use $answer $began $ended"
    busybox usleep ${1_000_000 / callsPerSecond}
  done
}
ask dns look_up &
ask service call &
wait
`;

/** The host's uptime in milliseconds, a clock that all its containers share. */
export function now(): number {
    return uptime() * 1000;
}

/** A pod on each node that calls cluster DNS and a Service backed by those pods, plus an external NodePort client. */
export class Workload {
    private readonly fromOutside: Promise<Call>[] = [];
    private readonly timer: NodeJS.Timeout;
    private readonly since = now();

    private constructor(
        private readonly cluster: LocalCluster,
        url: string,
    ) {
        // unref lets mocha exit if a test fails before calling `stop`.
        this.timer = setInterval(() => this.fromOutside.push(call(url)), 1000 / callsPerSecond).unref();
    }

    /**
     * Deploys to these nodes if needed and starts counting. The external client calls the last node's NodePort.
     * `sourcePorts` limits how many source ports each pod may use.
     */
    static async start(cluster: LocalCluster, nodes: readonly string[], sourcePorts?: number): Promise<Workload> {
        const entrance = nodes.at(-1) ?? "";
        await cluster.kubectl(["apply", "--filename", "-"], service());
        await cluster.kubectl(["apply", "--filename", "-"], pods(await cluster.imageWithServer(), nodes, sourcePorts));
        await cluster.kubectl(["rollout", "status", `daemonset/${name}`, "--timeout", "120s"]);
        const portPath = "jsonpath={.spec.ports[0].nodePort}";
        const nodePort = await cluster.kubectl(["get", "service", name, "--output", portPath]);
        const addressPath = 'jsonpath={.status.addresses[?(@.type=="InternalIP")].address}';
        const address = await cluster.kubectl(["get", "node", entrance, "--output", addressPath]);
        const url = `http://${address}:${nodePort}`;
        await waitFor("the Service to answer", 60, async () => ((await call(url)).isAnswered ? true : undefined));
        // Let calls that began before the Service was ready finish.
        await pause(2000 * limitSeconds);
        return new Workload(cluster, url);
    }

    /** Waits until the Service has no ready endpoint on a node, and returns that time. */
    leaves(node: string): Promise<number> {
        const slices = "/apis/discovery.k8s.io/v1/namespaces/default/endpointslices";
        const api = this.cluster.api.keptAlive();
        return waitFor(`the Service to leave ${node}`, 120, async () => {
            const text = await api.get(`${slices}?labelSelector=kubernetes.io/service-name=${name}`);
            const { items } = JSON.parse(text) as {
                items: { endpoints: { nodeName: string; conditions: { ready: boolean } }[] }[];
            };
            const ready = items.flatMap(({ endpoints }) => endpoints).filter(({ conditions }) => conditions.ready);
            return ready.some(({ nodeName }) => nodeName === node) ? undefined : now();
        });
    }

    /** Reports the calls since the start, from these nodes and from outside. The pods keep running. */
    async stop(nodes: readonly string[]): Promise<Record<Use, Report>> {
        clearInterval(this.timer);
        const callers = { dns: new Map<string, Call[]>(), service: new Map<string, Call[]>() };
        for (const node of nodes) {
            const lines = (await this.linesOf(node)).split("\n");
            for (const use of ["dns", "service"] as const) {
                const calls = callsOf(lines, use).filter(({ at }) => at >= this.since);
                callers[use].set(node, calls);
            }
        }
        return {
            dns: reportOf(callers.dns),
            service: reportOf(callers.service),
            nodePort: reportOf(new Map([["outside", await Promise.all(this.fromOutside)]])),
        };
    }

    async remove(): Promise<void> {
        await this.cluster.kubectl(["delete", `daemonset/${name}`, `service/${name}`]);
    }

    private async linesOf(node: string): Promise<string> {
        const path = `jsonpath={.items[?(@.spec.nodeName=="${node}")].metadata.name}`;
        const pod = await this.cluster.kubectl(["get", "pods", "--selector", `app=${name}`, "--output", path]);
        return this.cluster.kubectl(["logs", pod, `--since=${Math.ceil((now() - this.since) / 1000) + 30}s`]);
    }
}

/** Runs `work` with a workload on these nodes. Logs a summary, and asserts that no call failed. */
export async function underWorkload(
    cluster: LocalCluster,
    nodes: readonly string[],
    work: () => Promise<unknown>,
): Promise<void> {
    const workload = await Workload.start(cluster, nodes);
    await work();
    const calls = await workload.stop(nodes);
    await workload.remove();
    for (const use of uses) {
        const { all, failed, longestGap } = calls[use];
        assert.ok(all > 0, `no call of the kind ${use} was made`);
        const sum = `${failed} of ${all} failed, longest gap ${(lengthOf(longestGap) / 1000).toFixed(1)} s`;
        console.log(`      ${use}: ${[sum, ...calls[use].firstFailures].join("; ")}`);
    }
    assert.deepEqual(
        uses.filter((use) => calls[use].failed > 0),
        [],
    );
}

function reportOf(callers: ReadonlyMap<string, readonly Call[]>): Report {
    return { ...sumOf([...callers.values()]), firstFailures: firstFailures(callers, Date.now() - now()) };
}

function callsOf(lines: readonly string[], use: Use): Call[] {
    return lines
        .map((line) => line.split(" "))
        .filter(([kind]) => kind === use)
        .map(([, answer, began, ended]) => ({
            began: Number(began) * 1000,
            at: Number(ended) * 1000,
            isAnswered: answer === "answered",
        }));
}

function call(url: string): Promise<Call> {
    const began = now();
    return new Promise((resolve) => {
        const end = (isAnswered: boolean): void => {
            resolve({ began, at: now(), isAnswered });
        };
        const request = get(url, { agent: false, timeout: limitSeconds * 1000 }, (response) => {
            response.resume().on("end", () => {
                end(response.statusCode === 200);
            });
        });
        request
            .on("timeout", () => request.destroy(new Error("no answer")))
            .on("error", () => {
                end(false);
            });
    });
}

function service(): unknown {
    const spec = { type: "NodePort", selector: { app: name }, ports: [{ port }] };
    return { apiVersion: "v1", kind: "Service", metadata: { name }, spec };
}

function pods(image: string, nodes: readonly string[], sourcePorts?: number): unknown {
    const metadata = { name, labels: { app: name } };
    const container = {
        name,
        image,
        command: ["/bin/busybox", "sh", "-c", script],
        env: [{ name: "NODE", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } }],
        // Without a CPU request, a pod on a busy host stalls for seconds.
        resources: { requests: { cpu: "200m" } },
        readinessProbe: { httpGet: { port }, periodSeconds: 1 },
    };
    const nodeSelectorTerms = [
        { matchExpressions: [{ key: "kubernetes.io/hostname", operator: "In", values: nodes }] },
    ];
    const affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
    const sysctls =
        sourcePorts === undefined
            ? []
            : [{ name: "net.ipv4.ip_local_port_range", value: `40001 ${40_000 + sourcePorts}` }];
    const spec = {
        affinity,
        securityContext: { sysctls },
        tolerations: [{ operator: "Exists" }],
        terminationGracePeriodSeconds: 0,
        containers: [container],
    };
    return {
        apiVersion: "apps/v1",
        kind: "DaemonSet",
        metadata,
        spec: { selector: { matchLabels: metadata.labels }, template: { metadata, spec } },
    };
}
