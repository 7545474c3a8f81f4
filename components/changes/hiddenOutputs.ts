import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { hiddenOutputsType } from "../../base/hiddenOutputsType";
import { resolveOutputs } from "../../base/resolveOutputs";
import type { Resources } from "./lastOutputs";

/** Stores outputs in the Pulumi state for the CLI and the next update. A StackReference cannot read them. */
export class HiddenOutputs extends pulumi.ComponentResource {
    /** False if `--target` or `--exclude` skipped the component's creation. In that case no outputs are stored. */
    readonly exists: Promise<boolean>;

    constructor(name: string, outputs: pulumi.Inputs) {
        // Pass no inputs, so that Pulumi keeps this component's previous outputs when an update fails.
        super(hiddenOutputsType, name);
        // Pulumi does not report whether `--target` or `--exclude` skipped a component. Detect that with a child
        // resource, which has no output if it was skipped.
        const marker = new random.RandomId(`${name}-marker`, { byteLength: 1 }, { parent: this });
        this.exists = resolveOutputs(marker.hex).then((hex) => pulumi.runtime.isDryRun() || typeof hex === "string");
        this.registerOutputs(outputs);
    }
}

/** The outputs that the last `pulumi up` kept in `HiddenOutputs`. */
export function lastHiddenOutputs(resources: Resources): object {
    return Object.entries(resources).find(([urn]) => urn.includes(`::${hiddenOutputsType}::`))?.[1].outputs ?? {};
}
