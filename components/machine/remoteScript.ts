import { remote } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { withoutDependencies } from "../../base/withoutDependencies";
import { type HttpProxy, throughProxy } from "./httpProxy";
import { packWithIntent } from "./intent";
import type { Connection } from "./machine";
import { hasRun } from "./receipts";
import { type Script, unpack, type Value } from "./script";

/** The values of a script's input variables, by variable name. */
export type Values = Readonly<Record<string, pulumi.Input<Value>>>;

export interface RemoteScriptArgs extends StepArgs {
    readonly connection: Connection;
}

export interface StepArgs {
    /** The script to run, or a function that takes `values` and returns the script gzipped and in base64. */
    readonly script: Script | ((values: Readonly<Record<string, Value>>) => string);
    readonly values: Values;
    /** The proxy for the script's downloads. */
    readonly httpProxy?: HttpProxy | undefined;
    /** The script's timeout, in seconds. */
    readonly limitSeconds: number;
    /** An ID of the machine or cluster that the script acts on. When the ID changes, Pulumi replaces this resource. */
    readonly identity?: pulumi.Input<string>;
    /** Whether Pulumi creates the replacement for this resource before deleting the old one. */
    readonly surges?: boolean;
    /** Skips the script when the resource is created. Use this for a check that is needed only on updates. */
    readonly onCreate?: "nothing";
    /** A resource to wait for. Whenever that resource is replaced, the script runs again. */
    readonly follows?: pulumi.CustomResource;
    /** Whether the script runs again when its values or its revision change. */
    readonly onUpdate: "run" | "nothing";
    /**
     * Runs the script with the argument `delete` when this resource is deleted. Pulumi deletes with the stored stdin,
     * so a change to the text of such a script updates the resource too.
     */
    readonly onDelete?: "run";
}

/**
 * A Pulumi resource that runs a script on a machine over SSH, with sudo. The script and its input variables are sent on
 * stdin, so secrets never appear on the command line.
 */
export class RemoteScript extends remote.Command {
    /** The `stdin` input. It differs from the `stdin` output if Pulumi skipped this resource or only the text changed. */
    private readonly desiredStdin: pulumi.Output<string>;
    readonly limitSeconds: number;

    constructor(name: string, args: RemoteScriptArgs, opts: pulumi.CustomResourceOptions) {
        const { inputs, options } = commandOf(args, (action) => commandLine(action, args.limitSeconds));
        super(
            name,
            { connection: args.connection, ...inputs },
            // The plugin applies this timeout only to its attempts to connect. See watchdog.ts for the rest.
            pulumi.mergeOptions(opts, { ...options, customTimeouts: limits(args.limitSeconds + 60) }),
        );
        this.desiredStdin = inputs.stdin;
        this.limitSeconds = args.limitSeconds;
    }

    /**
     * Whether the last run had the current intent. False if Pulumi skipped a change, for example because
     * of `--target` or `ignoreChanges`.
     */
    ranAsDescribed(): Promise<boolean> {
        return hasRun(this, { stdin: this.desiredStdin });
    }
}

type Action = "create" | "update" | "delete";

interface StepCommand {
    readonly inputs: Pick<remote.CommandArgs, Action | "triggers" | "addPreviousOutputInEnv"> & {
        readonly stdin: pulumi.Output<string>;
    };
    readonly options: pulumi.CustomResourceOptions;
}

/** The inputs and options of a step's Command, wherever it runs. */
export function commandOf(args: StepArgs, lineOf: (action: Action) => string): StepCommand {
    const followed = args.follows === undefined ? [] : [args.follows];
    // Use the ID of `args.follows` as a trigger, so that replacing that resource reruns this script.
    const triggers = [args.identity ?? "", ...followed.map(idAsTrigger)].filter((trigger) => trigger !== "");
    return {
        inputs: {
            create: args.onCreate === "nothing" ? nothing : lineOf("create"),
            update: args.onUpdate === "run" ? lineOf("update") : nothing,
            ...(args.onDelete === "run" ? { delete: lineOf("delete") } : {}),
            stdin: pulumi.secret(stdinOf(args)),
            // Marked secret only to shorten previews: Pulumi shows a changed secret as one line.
            // The `hideDiffs` option would not help, because Pulumi then prints all the other inputs.
            triggers: followed.length === 0 ? triggers : pulumi.secret(triggers),
            addPreviousOutputInEnv: false,
        },
        options: {
            dependsOn: followed,
            replaceOnChanges: [
                ...(replacesOnChange(args) ? ["stdin"] : []),
                ...(followed.length === 0 ? [] : ["triggers"]),
            ],
            deleteBeforeReplace: replacesOnChange(args) || args.surges !== true,
        },
    };
}

/**
 * Whether a changed script is rerun by deleting and recreating the resource, so that a failed run is always retried. A
 * failed in-place update would keep the old inputs in the state. If the user then reverted the change, Pulumi would see
 * no diff and leave the machine half changed.
 */
export function replacesOnChange({ onCreate, onUpdate, onDelete }: StepArgs): boolean {
    return onUpdate === "run" && onCreate === undefined && onDelete === undefined;
}

/**
 * Returns a resource's ID for use in a Command's `triggers`. The result carries no Pulumi dependency, so the caller
 * must add the resource to `dependsOn`.
 *
 * Dropping the dependency keeps previews short. With it, a delete-before-replace of the resource would also delete the
 * Command, and the preview would print all of the Command's inputs.
 */
export function idAsTrigger({ id }: pulumi.CustomResource): pulumi.Output<string> {
    return withoutDependencies(id);
}

function stdinOf({ script, values, httpProxy, onDelete }: StepArgs): pulumi.Output<string> {
    if (typeof script === "function") {
        return pulumi.output(values).apply(script);
    }
    const step = throughProxy(httpProxy, { script: script.with("clip-errors.sh"), values });
    step.script.check(Object.keys(step.values));
    return pulumi
        .output(step.values)
        .apply((all) => (onDelete === "run" ? step.script.pack(all) : packWithIntent(step.script, all)));
}

// The command for an action that does nothing. It must still read stdin, or the command provider reports an error.
export const nothing = "cat >/dev/null";

/** The command that runs a compressed script from stdin as root. If `limitSeconds` is 0, there is no timeout. */
export function commandLine(action: Action, limitSeconds: number): string {
    return `${asRoot(limitSeconds)} ${action}`;
}

/** `commandLine` without the action. */
export function asRoot(limitSeconds: number): string {
    return `${unpack} | sudo --non-interactive timeout --kill-after=10 ${limitSeconds} bash -s --`;
}

function limits(seconds: number): pulumi.CustomTimeouts {
    return { create: `${seconds}s`, update: `${seconds}s`, delete: `${seconds}s` };
}
