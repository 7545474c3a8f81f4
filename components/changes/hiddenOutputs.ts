import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { hiddenOutputsType } from "../../base/hiddenOutputsType";
import { resolveOutputs } from "../../base/resolveOutputs";
import type { Resources } from "./lastOutputs";

/** Saves outputs in the Pulumi state, where this project's commands can read them but a StackReference cannot. */
export class HiddenOutputs extends pulumi.ComponentResource {
    /** Whether Pulumi has created this component. False if `--target` or `--exclude` skipped it. */
    readonly exists: Promise<boolean>;

    constructor(name: string, outputs: pulumi.Inputs) {
        // Pass no inputs, so that a failed update cannot lose the saved outputs. Pulumi keeps a component's old outputs
        // until new ones are registered, but only if its inputs are unchanged.
        super(hiddenOutputsType, name);
        // Pulumi does not report whether `--target` or `--exclude` skipped a component. Detect that with the child
        // resource `marker`: if Pulumi skips creating the marker, `marker.hex` has no value.
        const marker = new random.RandomId(`${name}-marker`, { byteLength: 1 }, { parent: this });
        this.exists = resolveOutputs(marker.hex).then((hex) => pulumi.runtime.isDryRun() || typeof hex === "string");
        this.registerOutputs(outputs);
    }
}

/** Reads the admin credentials that the last `pulumi up` hid from other stacks because of `adminOutputs: false`. */
export function lastHiddenOutputs(resources: Resources): object {
    return Object.entries(resources).find(([urn]) => urn.includes(`::${hiddenOutputsType}::`))?.[1].outputs ?? {};
}
