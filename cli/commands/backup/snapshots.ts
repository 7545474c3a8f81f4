import { existsSync, readdirSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import { listSnapshots } from "../../../components/etcd/s3/bucket";
import { askMember, type Member } from "../../../components/etcd/snapshots/members";
import type { Cluster } from "../../stack/cluster";
import { displayPath } from "../../stack/clusterFiles";
import type { Stack } from "../../stack/stack";

export const folderOnMachines = "/var/lib/pulumi-kubeadm/etcd-snapshots";

/** The locations of a cluster's snapshots: this computer, the etcd members and the S3 bucket. */
export interface Snapshots {
    readonly stack: Stack;
    readonly cluster: Cluster;
    readonly members: readonly Member[];
    /** The folder of downloaded snapshots on this computer. */
    readonly backups: string;
}

/** A line that `backup --list` prints: a snapshot with its size, or a notice such as "etcd-1 does not answer". */
export interface Entry {
    readonly name: string;
    readonly bytes?: number;
}

/** Lists the snapshots on this computer, then those on each etcd member. */
export async function listOutsideS3({ stack, members, backups }: Snapshots): Promise<Entry[]> {
    const local = (existsSync(backups) ? readdirSync(backups, { recursive: true, encoding: "utf8" }) : [])
        .filter((name) => name.endsWith(".db"))
        .sort()
        .map((name) => join(backups, name))
        .map((file) => ({ name: displayPath(stack, file), bytes: statSync(file).size }));
    return [...local, ...(await Promise.all(members.map(listOnMember))).flat()];
}

async function listOnMember(member: Member): Promise<Entry[]> {
    const output = await askMember(member, ["find", folderOnMachines, "-name", "*.db", "-printf", String.raw`%s %p\n`]);
    if (output === undefined) {
        return [{ name: `${member.name} does not answer` }];
    }
    return [...output.matchAll(/^(\d+) (.+)$/gm)]
        .map(([, bytes, path = ""]) => ({ name: `${member.name}:${path}`, bytes: Number(bytes) }))
        .sort((one, other) => one.name.localeCompare(other.name));
}

/** The snapshots in the cluster's bucket, if it has one. */
export async function listInS3({ cluster: { bucket } }: Snapshots): Promise<Entry[]> {
    const stored = bucket === undefined ? [] : await listSnapshots(bucket.to, bucket);
    return stored.map(({ url, bytes }) => ({ name: url, bytes }));
}

/**
 * Finds the newest snapshot by the timestamp in its file name. If that snapshot has several copies, returns the first
 * one in `entries`. Callers list local files first, to avoid a download.
 */
export function newestOf(entries: readonly Entry[]): string | undefined {
    return entries
        .map(({ name }) => name)
        .filter((name) => /^etcd-\d+T/.test(basename(name)))
        .sort((one, other) => basename(other).localeCompare(basename(one)))[0];
}
