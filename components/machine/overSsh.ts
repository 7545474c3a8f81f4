import * as pulumi from "@pulumi/pulumi";
import { LocalScript } from "./localScript";
import { loginValues } from "./login";
import type { Machine } from "./machine";
import type { Values } from "./remoteScript";
import { Script } from "./script";

/**
 * Has a machine run a packed script, as the `LocalScript` of a step that takes something off the machine when it is deleted.
 * A dead machine does not stop that.
 */
export const overSsh = new Script("components/machine/over-ssh.sh", "ssh.sh");

/** Runs a script on a machine whenever its values change, and as `delete` when the step goes and the machine is not deleted. */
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
                CLAIM: pulumi.output(values).apply((all) => script.pack(all)),
                ...loginValues(connection),
            },
            triggers: [identity],
            onUpdate: "run",
            surges,
        },
        pulumi.mergeOptions(opts, isCleared ? {} : { deletedWith: resource }),
    );
}
