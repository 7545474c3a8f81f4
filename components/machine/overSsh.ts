import * as pulumi from "@pulumi/pulumi";
import { LocalScript } from "./localScript";
import { loginValues } from "./login";
import type { Machine } from "./machine";
import type { Values } from "./remoteScript";
import { Script } from "./script";

/**
 * Lets a `LocalScript` resource run a script on a remote machine with `ssh`. Use this wrapper for resources that clean
 * up a machine on delete. If the machine is unreachable, the wrapper skips the cleanup; a `RemoteScript` would fail.
 */
export const overSsh = new Script("components/machine/over-ssh.sh", "ssh.sh");

/** Like `overSsh`, but first waits until the SSH login works, because a new machine may still be booting. */
export const overSshAfterBoot = overSsh.with("await-login.sh");

/**
 * Declares a resource that runs a script on a machine, and reruns it when the script's input variables change. When the
 * resource is deleted but the machine is kept, the script runs with the argument `delete`.
 */
export function reversibleStep(
    name: string,
    { machine, script, values }: { readonly machine: Machine; readonly script: Script; readonly values: Values },
    opts: pulumi.CustomResourceOptions,
): LocalScript {
    const { connection, identity, resource, surges = false, isCleared = false } = machine;
    script.check(Object.keys(values));
    return new LocalScript(
        name,
        {
            script: overSsh,
            values: {
                NODE: machine.name,
                REMOTE_SCRIPT: pulumi.output(values).apply((all) => script.pack(all)),
                ...loginValues(connection),
            },
            triggers: [identity],
            onUpdate: "run",
            surges,
        },
        pulumi.mergeOptions(opts, isCleared ? {} : { deletedWith: resource }),
    );
}
