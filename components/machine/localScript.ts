import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import type { Values } from "./remoteScript";
import { type Script, unpack } from "./script";

export interface LocalScriptArgs {
    readonly script: Script;
    readonly values: Values;
    /**
     * Changing any of these values replaces the resource. By default, changes to other inputs take effect only at the
     * next replacement.
     */
    readonly triggers: readonly pulumi.Input<string>[];
    /**
     * Reruns the script, with the argument `update`, when its text or values change. Each rerun overwrites `stdout`.
     */
    readonly onUpdate?: "run";
    /**
     * If true, `delete` uses the latest script and values instead of those that the resource was created with. As a
     * side effect, changing the script or its values clears `stdout` without running the script. @default false
     */
    readonly deletesWithLatest?: boolean;
    /** Whether a replacement is created before this resource is deleted. @default false */
    readonly surges?: boolean;
}

/**
 * A script that runs on the user's computer, with the argument `create` or `delete`. Unless `onUpdate` is set, only
 * a changed trigger runs it again, so `stdout` stays valid for the lifetime of the resource.
 */
export class LocalScript extends local.Command {
    constructor(name: string, args: LocalScriptArgs, opts: pulumi.CustomResourceOptions) {
        args.script.check(Object.keys(args.values));
        super(
            name,
            {
                create: `${unpack} | bash -s -- create`,
                update: args.onUpdate === "run" ? `${unpack} | bash -s -- update` : "cat >/dev/null",
                delete: `${unpack} | bash -s -- delete`,
                stdin: pulumi.secret(pulumi.output(args.values).apply((values) => args.script.pack(values))),
                triggers: [...args.triggers],
                logging: "stderr",
                addPreviousOutputInEnv: false,
            },
            pulumi.mergeOptions(opts, {
                deleteBeforeReplace: args.surges !== true,
                // Ignore changes by default, because an update would clear `stdout`. A replacement still gets the
                // current values.
                ignoreChanges:
                    args.deletesWithLatest === true || args.onUpdate === "run"
                        ? []
                        : ["create", "update", "delete", "stdin"],
            }),
        );
    }
}
