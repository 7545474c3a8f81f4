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
     * If true, deleting the resource runs the latest `script` and `values`, not those it was created with.
     * As a side effect, changing either of them clears the output `stdout`.
     * @default false
     */
    readonly deletesWithLatest?: boolean;
    /**
     * Whether Pulumi, when replacing this resource, creates the new one before it deletes the old one. @default false
     */
    readonly surges?: boolean;
}

/**
 * Runs a script on the user's computer: with the argument `create` when Pulumi creates the resource, and with `delete`
 * when Pulumi deletes it. Unless `onUpdate` is set, only a change to `triggers` reruns the script.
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
                // By default, ignore changes to the script, because an update would erase the output of its first run.
                // A replacement still uses the latest inputs.
                ignoreChanges:
                    args.deletesWithLatest === true || args.onUpdate === "run"
                        ? []
                        : ["create", "update", "delete", "stdin"],
            }),
        );
    }
}
