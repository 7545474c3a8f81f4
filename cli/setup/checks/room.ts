import type { ClusterConfig } from "../../../config/clusterConfig";
import { etcdNames } from "../../../config/rules/etcd";
import { poolsOf } from "../../../config/pools";
import type { Finding } from "./finding";

/** This computer's capacity. */
export interface Room {
    readonly cpus: number;
    readonly memoryMebibytes: number;
    readonly folders: readonly Folder[];
}

/** A folder that setup writes to, with the disk space that it needs and the space that is free. */
export interface Folder {
    readonly path: string;
    /** The device number of the file system that contains the folder. */
    readonly device: number;
    readonly freeMebibytes: number;
    readonly neededMebibytes: number;
}

/** The minimum that kubeadm's preflight checks accept for a control plane. */
const controlPlane = { cpus: 2, memoryMebibytes: 1700 };
/** The free disk space that a machine needs to become a node, in MiB. */
export const nodeDisk = 2048;
/** Approximate memory use in MiB: `system` is this computer's OS, and the other entries are per machine. */
const memory = { system: 1024, "control-plane": 1280, worker: 512, etcd: 256 };

/** Checks the CPUs, memory and disk space for a cluster that is not running yet. */
export function roomFindings(config: ClusterConfig, room: Room): Finding[] {
    const wanted = memoryOf(config);
    return [
        ...problemIf(room.cpus < controlPlane.cpus, `${room.cpus} CPU; a control plane needs ${controlPlane.cpus}`),
        ...problemIf(
            room.memoryMebibytes < controlPlane.memoryMebibytes,
            `${room.memoryMebibytes} MiB of memory; a control plane needs ${controlPlane.memoryMebibytes} MiB`,
        ),
        ...diskFindings(room.folders),
        ...noteIf(
            room.memoryMebibytes >= controlPlane.memoryMebibytes && room.memoryMebibytes < wanted,
            `${gigabytes(room.memoryMebibytes)} of memory may be too little for this cluster, which uses about ${gigabytes(wanted)}; consider fewer nodes`,
        ),
    ];
}

/** Checks the disk space. Folders on the same disk share its free space. */
export function diskFindings(folders: readonly Folder[]): Finding[] {
    return [...new Set(folders.map(({ device }) => device))].flatMap((disk) => {
        const here = folders.filter(({ device }) => device === disk);
        const free = here[0]?.freeMebibytes ?? 0;
        const needed = here.reduce((sum, { neededMebibytes }) => sum + neededMebibytes, 0);
        const paths = here.map(({ path }) => path).join(" and ");
        return problemIf(
            free < needed,
            `${gigabytes(free)} of free disk space for ${paths}; ${gigabytes(needed)} are needed`,
        );
    });
}

function memoryOf(config: ClusterConfig): number {
    const nodes = poolsOf(config).flatMap(({ role, nodes }) => nodes.map(() => memory[role]));
    const members = etcdNames(config).map(() => memory.etcd);
    return [memory.system, ...nodes, ...members].reduce((sum, each) => sum + each, 0);
}

function problemIf(applies: boolean, text: string): Finding[] {
    return applies ? [{ isProblem: true, text: `this computer has ${text}` }] : [];
}

function noteIf(applies: boolean, text: string): Finding[] {
    return applies ? [{ isProblem: false, text }] : [];
}

function gigabytes(mebibytes: number): string {
    return `${(mebibytes / 1024).toFixed(1)} GB`;
}
