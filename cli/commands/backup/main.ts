import { statSync } from "node:fs";
import { join } from "node:path";
import { fetchFromMember } from "../../../components/etcd/snapshots/fetch";
import { takeSnapshot, uploadSnapshot } from "../../../components/etcd/snapshots/take";
import { displayPath, resultsFolder } from "../../stack/clusterFiles";
import { etcdMachines } from "../../stack/described";
import { openCluster } from "../../stack/openCluster";
import { loginArguments } from "../../stack/ssh";
import type { Stack } from "../../stack/stack";
import { fetchNamed } from "./fetch";
import { sshMember } from "./members";
import type { Request } from "./request";
import { listInS3, listOutsideS3, newestOf, type Snapshots } from "./snapshots";

/** Takes, lists, downloads or test-restores etcd snapshots. Returns the exit code. */
export async function backUp(stack: Stack, request: Request): Promise<number> {
    if (request.action === "prove" && process.platform !== "linux") {
        throw new Error("--prove needs Docker on Linux; run it on a Linux computer or in the devcontainer");
    }
    const { cluster, keyFolder } = await openCluster(stack);
    const members = etcdMachines(cluster, cluster.machines).map((machine) =>
        sshMember(machine.name, { ssh: loginArguments(machine), keyFolder }),
    );
    const snapshots = { stack, cluster, members, backups: join(resultsFolder(stack, cluster), "backups") };
    switch (request.action) {
        case "take":
            await take(snapshots);
            return 0;
        case "list":
            await list(snapshots);
            return 0;
        case "fetch":
            console.log(displayPath(stack, await fetchNamed(snapshots, request.snapshot)));
            return 0;
        case "prove":
            return prove(snapshots, request.snapshot ?? (await newest(snapshots)), request.kubectl);
    }
}

async function take({ stack, cluster: { bucket }, members, backups }: Snapshots): Promise<void> {
    const taken = await takeSnapshot(members, "manual", console.error);
    console.log(displayPath(stack, await fetchFromMember(taken, backups)));
    if (bucket !== undefined) {
        const output = await uploadSnapshot(taken);
        if (output === undefined) {
            throw new Error(`the snapshot is on this computer, but the upload to ${bucket.to} failed`);
        }
        process.stderr.write(output);
    }
}

/** Prints all snapshots. S3 is listed last, so that an S3 error does not hide the other snapshots. */
async function list(snapshots: Snapshots): Promise<void> {
    for (const source of [listOutsideS3, listInS3]) {
        for (const { bytes, name } of await source(snapshots)) {
            console.log(`${String(bytes ?? "").padStart(10)}  ${name}`);
        }
    }
}

/**
 * The name of the newest snapshot. If the cluster has an S3 bucket, only the snapshots there are considered, because
 * they survive the loss of the machines.
 */
async function newest(snapshots: Snapshots): Promise<string> {
    const { bucket } = snapshots.cluster;
    const name = newestOf(await (bucket === undefined ? listOutsideS3 : listInS3)(snapshots));
    if (name === undefined) {
        throw new Error(
            `there is no snapshot${bucket === undefined ? "" : ` in ${bucket.to}`}; run npm run backup to take one`,
        );
    }
    return name;
}

async function prove(snapshots: Snapshots, name: string, kubectl: readonly string[]): Promise<number> {
    const isLocal = statSync(name, { throwIfNoEntry: false })?.isFile() === true;
    const file = isLocal ? name : await fetchNamed(snapshots, name);
    console.log(`test-restoring ${name}`);
    return (await import("./drill.js")).runDrill(snapshots, file, kubectl);
}
