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
     * If set, the script reruns with the argument `update` whenever `script` or `values` changes. Each rerun overwrites
     * `stdout`.
     */
    readonly onUpdate?: "run";
    /**
     * If true, deleting the resource uses the latest `script` and `values`, not those from its creation. As a side
     * effect, changing `script` or `values` clears `stdout` without running the script. @default false
     */
    readonly deletesWithLatest?: boolean;
    /**
     * Whether Pulumi, when replacing this resource, creates the new one before it deletes the old one. @default false
     */
    readonly surges?: boolean;
}

/**
 * A resource that runs a script on the user's computer, passing `create` or `delete` as the argument. Unless `onUpdate`
 * is set, the script reruns only when `triggers` changes, so `stdout` stays valid until the resource is replaced.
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
                // By default, ignore changes to the script and its values, because an in-place update would clear
                // `stdout`. When Pulumi replaces the resource, it still uses the latest inputs.
                ignoreChanges:
                    args.deletesWithLatest === true || args.onUpdate === "run"
                        ? []
                        : ["create", "update", "delete", "stdin"],
            }),
        );
    }
}
