import * as pulumi from "@pulumi/pulumi";
import type { Machine } from "./machine";
import { RemoteScript, type RemoteScriptArgs } from "./remoteScript";
import { Script } from "./script";

const initialized = new Script("components/machine/initialized.sh");

export interface InitRecordArgs extends Pick<RemoteScriptArgs, "script" | "values" | "limitSeconds"> {
    /** What is initialized, for messages: "the cluster" or "etcd". */
    readonly what: string;
    /** The machine that runs the script. */
    readonly machine: Machine;
    readonly admin: Machine;
    /** The resources to wait for, or "exists" if an earlier `pulumi up` already initialized the cluster or etcd. */
    readonly after: readonly pulumi.Resource[] | "exists";
    /** Identifies the etcd snapshot that was last restored, if any. A different value runs the initialization again. */
    readonly origin?: string;
}

/**
 * Declares the resource that initializes the cluster or etcd exactly once. In later runs of `pulumi up` it no longer
 * depends on the machines. That avoids a dependency cycle, since a replacement machine may wait for the other machines.
 */
export function initRecord(
    name: string,
    { what, machine, admin, after, origin, script, values, limitSeconds }: InitRecordArgs,
    opts: pulumi.CustomResourceOptions,
): RemoteScript {
    const exists = after === "exists";
    return new RemoteScript(
        name,
        {
            connection: exists ? admin.connection : machine.connection,
            ...(origin === undefined ? {} : { identity: origin }),
            onUpdate: "nothing",
            script: exists ? initialized : script,
            values: exists ? { NODE: what } : values,
            limitSeconds,
        },
        pulumi.mergeOptions(opts, {
            dependsOn: exists ? [] : [...after],
            // Changing or replacing the first machine must not run the initialization again.
            ignoreChanges: ["connection", "create", "update", "stdin"],
        }),
    );
}
