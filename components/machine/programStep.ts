import { AsyncResource } from "node:async_hooks";
import { isDeepStrictEqual } from "node:util";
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
     * The outputs that `run` reads. Pulumi creates this resource only after they have resolved. Waiting for them inside
     * `run` could exhaust Pulumi's `--parallel` limit and block the resources that produce those outputs.
     */
    readonly reads?: unknown;
    /** The function to call when this resource is created or replaced. Its result becomes the `stdout` output. */
    readonly run: (signal: AbortSignal) => Promise<string>;
}

/**
 * A `local.Command` resource that, on creation or replacement, calls a function in the running Pulumi program. Scripts
 * and secrets that the function uses are not stored in the Pulumi state. `delete` must be a self-contained shell
 * command, because `pulumi destroy` does not run the program.
 */
export class ProgramStep extends local.Command {
    private readonly desired: unknown;

    constructor(name: string, args: ProgramStepArgs, opts: pulumi.CustomResourceOptions) {
        const { server, run, triggers, reads, ...inputs } = args;
        const none = (): pulumi.Resource[] => [];
        // Delay this resource until `reads` has resolved, by depending on a promise that then yields no resources. The
        // promise is wrapped in a list for speed. Given a bare promise, Pulumi searches every object reachable from the
        // dependencies for unknown values, which takes quadratic time in the number of workers.
        const dependsOn = [resolveOutputs(reads).then(none, none)] as unknown as pulumi.Resource[];
        // Bind the handler to the current async context, where the Pulumi SDK keeps its runtime state. Socket callbacks
        // do not inherit that context.
        const handler = AsyncResource.bind((stop: AbortController) => whileEngineRuns(run, stop));
        super(
            name,
            { ...inputs, create: server.add(name, handler), triggers: [...triggers], addPreviousOutputInEnv: false },
            pulumi.mergeOptions(opts, { dependsOn }),
        );
        this.desired = [triggers, inputs.stdin];
        const finish = (): void => {
            server.remove(name);
        };
        resolveOutputs(this.urn).then(finish, finish);
    }

    /** Whether `run` has been called with the current inputs. False if Pulumi skipped this resource. */
    async ranAsDescribed(): Promise<boolean> {
        const ran = await resolveOutputs([this.triggers, this.stdin]).catch(() => undefined);
        return !pulumi.containsUnknowns(ran) && isDeepStrictEqual(ran, await resolveOutputs(this.desired));
    }
}
