import { join } from "node:path";
import { type BucketAccess, listSnapshots } from "../components/etcd/s3/bucket";
import { fetchSnapshot } from "../components/etcd/s3/fetchSnapshot";
import { s3Url } from "../config/values/s3";
import { readOutputs, runCommand } from "../status/command";

interface Outputs {
    readonly etcdSnapshotsBucket?: BucketAccess & { readonly to: string };
    readonly etcdSnapshotsKey?: string;
}

/** What `npm run backup` asks of S3: it lists the stack's snapshots there, or fetches the one that is named. */
async function main([stack = "", url]: readonly string[]): Promise<number> {
    // As index.ts gives them.
    const { etcdSnapshotsBucket: access, etcdSnapshotsKey: key } = (await readOutputs()) as Outputs;
    if (access === undefined) {
        throw new Error(`stack ${stack} has no snapshots in S3; set \`to\` of etcdSnapshots, then run npm start`);
    }
    if (url === undefined) {
        for (const stored of await listSnapshots(access.to, access)) {
            console.log(`${String(stored.bytes).padStart(10)}  ${stored.url}`);
        }
    } else {
        console.log(await fetchSnapshot({ url: s3Url(url), access, key, backups: join(".state", stack, "backups") }));
    }
    return 0;
}

runCommand(main);
