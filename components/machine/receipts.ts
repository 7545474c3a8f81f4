/*
 * Tells whether steps have really run. Their outputs alone do not: a step that `--target` or `--exclude` skips returns
 * the outputs of its last run, and older SDKs copy the inputs of a failed or skipped step to its outputs.
 */
import { isDeepStrictEqual } from "node:util";
import { local, remote } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { haveSameIntent, type RunInputs } from "./intent";

/** The outputs of a Command. Only its provider sets `stdout`, and only after a successful run. */
export interface Receipt extends RunInputs {
    readonly stdout?: unknown;
}

/** Whether `receipt` proves a successful run with the `desired` inputs. An absent input is not compared. */
export function isReceiptFor(desired: RunInputs, receipt: Receipt): boolean {
    return (
        typeof receipt.stdout === "string" &&
        (desired.stdin === undefined || haveSameIntent(desired.stdin, receipt.stdin)) &&
        (desired.triggers === undefined || isDeepStrictEqual(desired.triggers, receipt.triggers ?? []))
    );
}

/** Waits for a step, and returns whether it has run with the `desired` inputs, which may be outputs. */
export async function hasRun(step: Receipt | undefined, desired: RunInputs = {}): Promise<boolean> {
    const { stdout, stdin, triggers } = step ?? {};
    const [inputs, receipt] = await Promise.all([resolveFields(desired), resolveFields({ stdout, stdin, triggers })]);
    return inputs !== undefined && receipt !== undefined && isReceiptFor(inputs, receipt);
}

function resolveFields(fields: Receipt): Promise<Receipt | undefined> {
    return (resolveOutputs(fields) as Promise<Receipt>).catch(() => undefined);
}

/** The input that the Pulumi state holds for a Stash. Undefined if that is unknown, or Pulumi has stored none. */
export async function storedInput<T>({ input, output }: pulumi.Stash): Promise<T | undefined> {
    // Only the engine sets `output`. Without it, `input` may be a mere echo.
    const values = (await resolveOutputs([input, output])) as [T, unknown];
    return values[1] === undefined || pulumi.containsUnknowns(values) ? undefined : values[0];
}

export interface TrackedSteps {
    /** Tracks all Commands below the components that have this transformation. */
    readonly transformation: pulumi.ResourceTransformation;
    /** Whether each of them has run with its current inputs. */
    readonly allRan: () => Promise<boolean>;
}

export function trackSteps(): TrackedSteps {
    const checks: (() => Promise<boolean>)[] = [];
    return {
        transformation: ({ resource, props, opts: { ignoreChanges = [] } }) => {
            const desired = (input: keyof RunInputs): unknown =>
                ignoreChanges.includes(input) ? undefined : props[input];
            if (resource instanceof remote.Command || resource instanceof local.Command) {
                checks.push(() => hasRun(resource, { stdin: desired("stdin"), triggers: desired("triggers") }));
            }
            return undefined;
        },
        allRan: async () => (await Promise.all(checks.map((check) => check()))).every(Boolean),
    };
}
