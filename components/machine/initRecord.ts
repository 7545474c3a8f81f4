import * as pulumi from "@pulumi/pulumi";
import { type Admin, firstConnection } from "./peers";
import { RemoteScript, type RemoteScriptArgs } from "./remoteScript";
import { Script } from "./script";

const initialized = new Script("components/machine/initialized.sh");

export interface InitRecordArgs extends Pick<RemoteScriptArgs, "script" | "values" | "limitSeconds"> {
    /** The name that messages use for the thing being initialized: "the cluster" or "etcd". */
    readonly what: string;
    /** The machine on which the init script runs. */
    readonly machine: Admin;
    readonly admin: Admin;
    /** The resources that the init script waits for, or "exists" if it already ran in an earlier `pulumi up`. */
    readonly after: readonly pulumi.Resource[] | "exists";
    /** Identifies the etcd snapshot that was last restored, if any. If it changes, the init script runs again. */
    readonly origin?: string;
}

/** Declares the resource that initializes the cluster or etcd, exactly once. */
export function initRecord(
    name: string,
    { what, machine, admin, after, origin, script, values, limitSeconds }: InitRecordArgs,
    opts: pulumi.CustomResourceOptions,
): RemoteScript {
    const exists = after === "exists";
    return new RemoteScript(
        name,
        {
            connection: firstConnection((exists ? admin : machine).connection),
            ...(origin === undefined ? {} : { identity: origin }),
            onUpdate: "nothing",
            script: exists ? initialized : script,
            values: exists ? { NODE: what } : values,
            limitSeconds,
        },
        pulumi.mergeOptions(opts, {
            // Drop the dependencies on machines once the script has run. A machine that is added or replaced later
            // depends on this resource, so keeping them would create a cycle.
            dependsOn: exists ? [] : [...after],
            // Do not initialize again when the machine that ran the init script is changed or replaced.
            ignoreChanges: ["connection", "create", "update", "stdin"],
        }),
    );
}
