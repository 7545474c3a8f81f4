import { AsyncResource } from "node:async_hooks";
import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { whileEngineRuns } from "./engineSignal";
import type { StepServer } from "./stepServer";

export interface ProgramStepArgs extends Pick<local.CommandArgs, "stdin" | "delete" | "logging"> {
    readonly server: StepServer;
    /** `run` is called again when any of these values changes. */
    readonly triggers: readonly pulumi.Input<string>[];
    /**
     * The Pulumi outputs that `run` reads. This resource is created only after they have resolved. If `run` waited for
     * them instead, it would hold one of Pulumi's `--parallel` slots, and could block the resources that produce them.
     */
    readonly reads?: unknown;
    /** The function to call when this resource is created or replaced. Its result becomes the `stdout` output. */
    readonly run: (signal: AbortSignal) => Promise<string>;
}

/**
 * Runs a TypeScript function when Pulumi creates or replaces this resource. The scripts and secrets that the function
 * uses stay out of the Pulumi state.
 *
 * The resource's shell command calls the function in the running Pulumi program, over a socket. The `delete` command
 * must be self-contained, because `pulumi destroy` does not run the program.
 */
export class ProgramStep extends local.Command {
    constructor(name: string, args: ProgramStepArgs, opts: pulumi.CustomResourceOptions) {
        const { server, run, triggers, reads, ...inputs } = args;
        const none = (): pulumi.Resource[] => [];
        // Wait for the Outputs in `reads` by adding a promise to `dependsOn`.
        // Keep the promise inside an array. Otherwise Pulumi searches the whole resource graph, which is slow.
        const dependsOn = [resolveOutputs(reads).then(none, none)] as unknown as pulumi.Resource[];
        // The Pulumi SDK keeps its state in Node's AsyncLocalStorage. The handler is called from a socket callback,
        // where that state would be missing without `bind`.
        const handler = AsyncResource.bind((stop: AbortController) => whileEngineRuns(run, stop));
        super(
            name,
            { ...inputs, create: server.add(name, handler), triggers: [...triggers], addPreviousOutputInEnv: false },
            pulumi.mergeOptions(opts, { dependsOn }),
        );
        const finish = (): void => {
            server.remove(name);
        };
        resolveOutputs(this.urn).then(finish, finish);
    }
}
