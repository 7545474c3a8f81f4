import { fetchSnapshot } from "../../../components/etcd/s3/fetchSnapshot";
import { fetchFromMember } from "../../../components/etcd/snapshots/fetch";
import { s3Url } from "../../../config/values/s3";
import { folderOnMachines, type Snapshots } from "./snapshots";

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
