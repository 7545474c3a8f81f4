import { once } from "node:events";
import { type AddressInfo, createConnection, createServer } from "node:net";
import { setTimeout } from "node:timers/promises";
import { execa } from "execa";
import type { ClusterMachine } from "./cluster";
import { loginArguments, strictOptions } from "./ssh";

/** A port of 127.0.0.1 that ssh forwards to `endpoint`. */
export interface PortForward {
    readonly port: number;
    readonly endpoint: string;
    readonly keyFolder: string;
    /** How long the SSH server may be silent before ssh exits. */
    readonly patienceSeconds: number;
}

/** An `ssh -L` process. */
export interface Forwarder {
    readonly isRunning: () => boolean;
    /** Ends ssh, and returns its error messages. */
    readonly close: () => Promise<string>;
}

const limitSeconds = 20;

/** The `ssh` arguments that forward the port through a machine. They need no shell there. */
export function forwardArguments({ port, endpoint, patienceSeconds }: PortForward, gateway: ClusterMachine): string[] {
    return [
        ...strictOptions(10),
        ...["-o", `ServerAliveCountMax=${Math.ceil(patienceSeconds / 5)}`, "-o", "ExitOnForwardFailure=yes"],
        ...["-N", "-L", `127.0.0.1:${port}:${endpoint}`, ...loginArguments(gateway)],
    ];
}

/** Starts ssh, and returns when it listens on the port or has failed. */
export async function startForwarder(forward: PortForward, gateway: ClusterMachine): Promise<Forwarder> {
    // Make ssh ignore Ctrl-C, because kubectl and the Kubernetes e2e tests still need the tunnel to clean up.
    const ssh = execa("/bin/sh", ["-c", 'trap "" INT; exec ssh "$@"', "sh", ...forwardArguments(forward, gateway)], {
        cwd: forward.keyFolder,
        stdio: ["ignore", "ignore", "pipe"],
        reject: false,
    });
    const isRunning = (): boolean => ssh.exitCode === null && ssh.signalCode === null;
    const close = async (): Promise<string> => {
        ssh.kill();
        // A ProxyCommand that waits for a dead host outlives ssh, and keeps the pipe open.
        await Promise.race([ssh, setTimeout(500, undefined, { ref: false })]);
        ssh.stderr.destroy();
        return (await ssh).stderr.trim();
    };
    if (!(await waitForPort(forward.port, isRunning))) {
        await close();
    }
    return { isRunning, close };
}

/** The preferred port of 127.0.0.1 if it is available, or else any that is. */
export async function freePort(preferred = 0): Promise<number> {
    const server = createServer().listen(preferred, "127.0.0.1");
    try {
        await once(server, "listening");
    } catch (error) {
        if (preferred === 0) {
            throw error;
        }
        return freePort();
    }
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
