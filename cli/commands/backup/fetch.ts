import { createHash } from "node:crypto";
import { createReadStream, mkdtempSync, readFileSync, renameSync, rmSync } from "node:fs";
import { basename, join } from "node:path";
import { text } from "node:stream/consumers";
import { pipeline } from "node:stream/promises";
import { fetchSnapshot } from "../../../components/etcd/s3/fetchSnapshot";
import { s3Url } from "../../../config/values/s3";
import { removeAtExit } from "../../stack/clusterFiles";
import { makePrivateFolder } from "../../stack/files";
import { copyFromMember } from "./members";
import { folderOnMachines, type Snapshots } from "./snapshots";
import type { RemoteSnapshot } from "./take";

/** Downloads a snapshot and returns its local path. `name` is a name as printed by `backup --list`. */
export async function fetchNamed({ stack, cluster, members, backups }: Snapshots, name: string): Promise<string> {
    if (name.startsWith("s3://")) {
        if (cluster.bucket === undefined) {
            throw new Error(
                `stack ${stack.name} has no snapshots in S3; put an s3:// URL in "etcdSnapshots.to", then run npm start`,
            );
        }
        return fetchSnapshot({ url: s3Url(name), access: cluster.bucket, key: cluster.snapshotsKey, backups });
    }
    const [, machine, path] = new RegExp(`^([^:]+):(${folderOnMachines}/etcd-[^/]*\\.db)$`).exec(name) ?? [];
    if (machine === undefined || path === undefined) {
        throw new Error(
            `${name} is not a snapshot on a machine or in S3; to list the snapshots, run npm run backup -- --list`,
        );
    }
    const member = members.find((each) => each.name === machine);
    if (member === undefined) {
        throw new Error(`there is no etcd member on ${machine}`);
    }
    return fetchFromMember({ member, path }, backups);
}

/** Downloads a snapshot and returns its local path. Verifies the checksum before replacing an existing file. */
export async function fetchFromMember({ member, path }: RemoteSnapshot, backups: string): Promise<string> {
    makePrivateFolder(backups);
    const partial = mkdtempSync(join(backups, "partial."));
    removeAtExit(partial);
    const [checksum, snapshot, file] = [
        join(partial, "sha256"),
        join(partial, "snapshot"),
        join(backups, basename(path)),
    ];
    try {
        if (
            !(await copyFromMember(member, `${path}.sha256`, checksum)) ||
            !(await copyFromMember(member, path, snapshot))
        ) {
            throw new Error(`cannot download ${path} from ${member.name}; see the error above`);
        }
        const actual = await pipeline(createReadStream(snapshot), createHash("sha256").setEncoding("hex"), text);
        if (actual !== readFileSync(checksum, "utf8").split(/\s/)[0]) {
            throw new Error(
                `the download of ${path} from ${member.name} does not match its checksum; run npm run backup again`,
            );
        }
        renameSync(checksum, `${file}.sha256`);
        renameSync(snapshot, file);
        return file;
    } finally {
        rmSync(partial, { recursive: true });
    }
}
