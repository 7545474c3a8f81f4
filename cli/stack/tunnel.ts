import { setTimeout } from "node:timers/promises";
import { apiAnswers, pointsAtLoopback } from "./apiServer";
import type { Cluster, ClusterMachine } from "./cluster";
import { type Forwarder, freePort, startForwarder } from "./portForward";

/** How this computer reaches the API server. */
export interface ApiRoute {
    /** The API server's URL through the SSH tunnel; undefined if the server in the kubeconfig is reachable directly. */
    readonly server: string | undefined;
    /** The error message, if an SSH tunnel was needed but could not be opened. */
    readonly problem?: string;
    /** The machine through which the tunnel reached the API server. */
    readonly gateway?: ClusterMachine;
}

interface Target {
    readonly cluster: Cluster;
    readonly keyFolder: string;
}

type Attempt = { readonly ssh: Forwarder; readonly gateway?: ClusterMachine } | { readonly errors: readonly string[] };

/** The bastion of a private endpoint on AWS, whose kubeconfig names the local end of a tunnel. */
export function privateBastion({ machines, kubeconfig }: Cluster): ClusterMachine | undefined {
    return pointsAtLoopback(kubeconfig) ? machines.find(({ name }) => name === "bastion") : undefined;
}

/**
 * The machines through which a tunnel may lead, best first. The jump host is the nearest, but it may be allowed to
 * reach only the machines' SSH ports.
 */
export function gatewaysOf(cluster: Cluster): ClusterMachine[] {
    const bastion = privateBastion(cluster);
    if (bastion !== undefined) {
        return [bastion];
    }
    const machines = cluster.machines.filter(({ role }) => role !== "worker" && role !== "etcd");
    const jump = machines.find((machine) => machine.bastion !== undefined)?.bastion;
    return jump === undefined || machines.some(({ destination }) => destination === jump.destination)
        ? machines
        : [{ ...jump, name: "the jump host", role: "bastion" }, ...machines];
}

/**
 * Runs an action that uses the API server. If only SSH reaches that server, a tunnel stays open during the action. Each
 * tunnel gets a free local port, so several commands can run at once.
 */
export async function withTunnel<T>(target: Target, action: (route: ApiRoute) => Promise<T>): Promise<T> {
    const { cluster } = target;
    const isPrivate = privateBastion(cluster) !== undefined;
    if (!isPrivate && (cluster.facts.platform !== "hosts" || (await apiAnswers(cluster.kubeconfig)))) {
        return action({ server: undefined });
    }
    const port = await freePort();
    const isBehindBastion = isPrivate || cluster.machines.some(({ bastion }) => bastion !== undefined);
    const attempt = await open(target, port, isBehindBastion);
    // If the API server answers nowhere and SSH needs no bastion, the server is more likely down than private.
    return "errors" in attempt && !isBehindBastion
        ? action({ server: undefined })
        : hold(target, port, attempt, action);
}

/** Like `withTunnel`, but always opens a tunnel, on this local port. */
export async function withTunnelAt<T>(
    target: Target,
    port: number,
    action: (route: ApiRoute) => Promise<T>,
): Promise<T> {
    return hold(target, port, await open(target, port, true), action);
}

/**
 * Opens a tunnel through the first gateway that reaches the API server. If none does and `mayBeDown` is set, takes the
 * last that accepts the login.
 */
async function open({ cluster, keyFolder }: Target, port: number, mayBeDown: boolean): Promise<Attempt> {
    const gateways = gatewaysOf(cluster);
    const hasChoice = gateways.length > 1;
    // Without another gateway, tolerate two minutes of network outage, since a tunnel may be needed for hours.
    const forward = { port, endpoint: cluster.endpoint, keyFolder, patienceSeconds: hasChoice ? 15 : 120 };
    const errors = new Set<string>();
    let fallback: ClusterMachine | undefined;
    for (const gateway of gateways) {
        const ssh = await startForwarder(forward, gateway);
        if (ssh.isRunning()) {
            if (await apiAnswers(cluster.kubeconfig, `https://127.0.0.1:${port}`)) {
                return { ssh, gateway };
            }
            fallback = gateway;
        }
        errors.add(await ssh.close());
    }
    return mayBeDown && fallback !== undefined
        ? { ssh: await startForwarder(forward, fallback) }
        : { errors: [...errors].filter((error) => error !== "") };
}

/** Runs the action, and reopens the tunnel whenever it breaks, for example because its gateway reboots. */
async function hold<T>(
    target: Target,
    port: number,
    first: Attempt,
    action: (route: ApiRoute) => Promise<T>,
): Promise<T> {
    if ("errors" in first) {
        console.error(first.errors.join("\n"));
        const advice =
            privateBastion(target.cluster) && ", and check that awsAllowedCidrs includes this computer's address";
        const names = gatewaysOf(target.cluster).map(({ name }) => name);
        const problem = `cannot open a tunnel to the API server through ${names.join(", ")}; see the ssh error above${advice ?? ""}`;
        return action({ server: undefined, problem });
    }
    if (first.gateway === undefined) {
        console.error(
            "warning: the API server does not answer through SSH; it is down, or sshd forbids TCP forwarding",
        );
    }
    let { ssh } = first;
    const finished = new AbortController();
    const watch = async (): Promise<void> => {
        while (await setTimeout(2000, true, { signal: finished.signal }).catch(() => false)) {
            if (!ssh.isRunning()) {
                await ssh.close();
                const next = await open(target, port, true).catch((error: unknown) => ({ errors: [String(error)] }));
                if ("ssh" in next) {
                    ssh = next.ssh;
                } else {
                    console.error(`the tunnel to the API server is down; retrying: ${next.errors[0] ?? "no answer"}`);
                    await setTimeout(10_000, true, { signal: finished.signal }).catch(() => false);
                }
            }
        }
    };
    const watching = watch();
    try {
        return await action({ server: `https://127.0.0.1:${port}`, ...(first.gateway && { gateway: first.gateway }) });
    } finally {
        finished.abort();
        await watching;
        await ssh.close();
    }
}
