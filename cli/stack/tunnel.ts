import { once } from "node:events";
import { type AddressInfo, createConnection, createServer } from "node:net";
import { setTimeout } from "node:timers/promises";
import { execa } from "execa";
import type { Cluster } from "./cluster";
import { loginArguments, strictOptions } from "./ssh";

/** How this computer reaches the API server. */
export interface ApiRoute {
    /** The API server's URL through the SSH tunnel; undefined if the server in the kubeconfig is reachable directly. */
    readonly server: string | undefined;
    /** The error message, if an SSH tunnel was needed but could not be opened. */
    readonly problem?: string;
}

const limitSeconds = 20;

/** Whether a kubeconfig points at a port of this computer. */
export function pointsAtLoopback(kubeconfig: string): boolean {
    return /^ *server: "?https:\/\/127\.0\.0\.1:/m.test(kubeconfig);
}

/**
 * Runs an action that uses the API server. For a private API server, an SSH tunnel through the bastion stays open
 * during the action. Each tunnel gets a free local port, so several commands can run at once.
 */
export async function withTunnel<T>(
    { cluster, keyFolder }: { readonly cluster: Cluster; readonly keyFolder: string },
    action: (route: ApiRoute) => Promise<T>,
): Promise<T> {
    const bastion = cluster.machines.find(({ name }) => name === "bastion");
    if (bastion === undefined || !pointsAtLoopback(cluster.kubeconfig)) {
        return action({ server: undefined });
    }
    const port = await freePort();
    const forward = ["-N", "-L", `127.0.0.1:${port}:${cluster.endpoint}`, "-o", "ExitOnForwardFailure=yes"];
    // Tolerate two minutes of network outage, since a tunnel may be needed for hours.
    const args = [...strictOptions(10), "-o", "ServerAliveCountMax=24", ...forward, ...loginArguments(bastion)];
    // Make ssh ignore Ctrl-C, because kubectl and the Kubernetes e2e tests still need the tunnel to clean up.
    const ssh = execa("/bin/sh", ["-c", 'trap "" INT; exec ssh "$@"', "sh", ...args], {
        cwd: keyFolder,
        stdio: ["ignore", "ignore", "inherit"],
        reject: false,
    });
    try {
        const isOpen = await waitForPort(port, () => ssh.exitCode === null && ssh.signalCode === null);
        const problem =
            "cannot open a tunnel to the API server through the bastion; see the ssh error above, and check that awsAllowedCidrs includes this computer's address";
        return await action(isOpen ? { server: `https://127.0.0.1:${port}` } : { server: undefined, problem });
    } finally {
        ssh.kill();
        await ssh;
    }
}

async function freePort(): Promise<number> {
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    await once(server.close(), "close");
    return port;
}

async function waitForPort(port: number, isRunning: () => boolean): Promise<boolean> {
    const deadline = Date.now() + limitSeconds * 1000;
    while (isRunning() && Date.now() < deadline) {
        const socket = createConnection(port, "127.0.0.1");
        try {
            await once(socket, "connect");
            return true;
        } catch {
            await setTimeout(50);
        } finally {
            socket.destroy();
        }
    }
    return false;
}
