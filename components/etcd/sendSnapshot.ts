import * as pulumi from "@pulumi/pulumi";
import { LocalScript } from "../machine/localScript";
import { loginValues } from "../machine/login";
import type { Machine } from "../machine/machine";
import { Script } from "../machine/script";
import type { Snapshot } from "./snapshotFile";

const send = new Script("components/etcd/send-snapshot.sh", "ssh.sh");

/** Which etcd snapshot the cluster was last restored from, and which one to restore now. */
export interface RestoreSource {
    /** Identifies the snapshot that the cluster was last restored from; empty if it was never restored. */
    readonly origin: string;
    /** The snapshot that this `pulumi up` restores. */
    readonly snapshot: Snapshot;
}

/**
 * Copies a snapshot from the user's computer to the machine that restores it. The snapshot's content stays out of the
 * Pulumi state. The copy runs only during a restore.
 */
export function sendSnapshot(
    name: string,
    { name: node, connection, identity }: Machine,
    { origin, snapshot }: RestoreSource,
    opts: pulumi.CustomResourceOptions,
): LocalScript[] {
    if (origin === "") {
        return [];
    }
    const sent = new LocalScript(
        name,
        {
            script: send,
            values: {
                NODE: node,
                SNAPSHOT_FILE: snapshot.file,
                ...loginValues(connection),
            },
            triggers: [origin, identity],
        },
        pulumi.mergeOptions(opts, { ignoreChanges: snapshot.checksum === "" ? ["triggers"] : [] }),
    );
    return [sent];
}
