import { execFileSync } from "node:child_process";
import { readFileSync, statfsSync, statSync } from "node:fs";
import { createServer } from "node:net";
import { availableParallelism, networkInterfaces, totalmem } from "node:os";
import { dirname } from "node:path";
import { type DockerNetwork, parseRoutes, type Route } from "./network";
import type { Folder } from "./room";

/** How long to wait for a docker command to finish. */
const timeoutMilliseconds = 10_000;
const mebibyte = 2 ** 20;

/** A running container. */
export interface Container {
    readonly name: string;
    /** The cluster that the container belongs to; empty for unrelated containers. */
    readonly cluster: string;
    readonly ports: string;
}

/** The running containers; none if Docker does not respond. */
export function containers(): Container[] {
    return docker("ps", "--format", '{{.Names}}\t{{.Label "pulumi-kubeadm"}}\t{{.Ports}}').map((line) => {
        const [name = "", cluster = "", ports = ""] = line.split("\t");
        return { name, cluster, ports };
    });
}

/** Docker's networks, except those of this cluster. */
export function otherNetworks(cluster: string): DockerNetwork[] {
    const ids = docker("network", "ls", "--quiet");
    const format = '{{.Name}}\t{{index .Labels "pulumi-kubeadm"}}\t{{range .IPAM.Config}}{{.Subnet}} {{end}}';
    return (ids.length === 0 ? [] : docker("network", "inspect", "--format", format, ...ids))
        .map((line) => line.split("\t"))
        .filter(([, owner]) => owner !== cluster)
        .map(([name = "", , subnets = ""]) => ({ name, subnets: subnets.split(" ").filter((each) => each !== "") }));
}

function docker(...args: readonly string[]): string[] {
    try {
        return execFileSync("docker", args, {
            encoding: "utf8",
            timeout: timeoutMilliseconds,
            stdio: ["ignore", "pipe", "ignore"],
        })
            .split("\n")
            .filter((line) => line.trim() !== "");
    } catch {
        return [];
    }
}

export function routes(): Route[] {
    return parseRoutes(readFileSync("/proc/net/route", "utf8"));
}

/** The IPv4 addresses of this computer, without those in Docker's networks. */
export function addresses(): string[] {
    return Object.entries(networkInterfaces())
        .filter(([name]) => !/^(docker\d|br-[0-9a-f]{12}$)/.test(name))
        .flatMap(([, each = []]) => each.filter(({ family }) => family === "IPv4").map(({ address }) => address));
}

/** Whether a process listens on this port of 127.0.0.1. */
export function isPortInUse(port: number): Promise<boolean> {
    return new Promise((resolve) => {
        const server = createServer();
        // Only EADDRINUSE counts. Other errors, such as EACCES for a privileged port, would not affect Docker.
        server.once("error", (error: NodeJS.ErrnoException) => {
            resolve(error.code === "EADDRINUSE");
        });
        server.listen(port, "127.0.0.1", () => {
            server.close(() => {
                resolve(false);
            });
        });
    });
}

/** This computer's CPUs and memory, which all containers share. */
export function size(): { cpus: number; memoryMebibytes: number } {
    return { cpus: availableParallelism(), memoryMebibytes: Math.floor(totalmem() / mebibyte) };
}

/** The free disk space for a folder, which need not exist yet. */
export function folder(path: string, neededMebibytes: number): Folder {
    try {
        const { bavail, bsize } = statfsSync(path);
        return {
            path,
            device: statSync(path).dev,
            freeMebibytes: Math.floor((bavail * bsize) / mebibyte),
            neededMebibytes,
        };
    } catch {
        return { ...folder(dirname(path), neededMebibytes), path };
    }
}
