import * as pulumi from "@pulumi/pulumi";
import * as random from "@pulumi/random";
import { hiddenOutputsType } from "../../base/hiddenOutputsType";
import { resolveOutputs } from "../../base/resolveOutputs";
import type { Resources } from "./lastOutputs";

/** Keeps outputs in the Pulumi state, where the CLI and the next update find them, but a StackReference does not. */
export class HiddenOutputs extends pulumi.ComponentResource {
    /** False if `--target` or `--exclude` skipped the component's creation, so that its outputs are not stored. */
    readonly exists: Promise<boolean>;

    constructor(name: string, outputs: pulumi.Inputs) {
        // A component without inputs keeps its previous outputs when an update fails.
        super(hiddenOutputsType, name);
        // Pulumi does not report skipped components. If this one is skipped, its child `marker` has no output.
        const marker = new random.RandomId(`${name}-marker`, { byteLength: 1 }, { parent: this });
        this.exists = resolveOutputs(marker.hex).then((hex) => pulumi.runtime.isDryRun() || typeof hex === "string");
        this.registerOutputs(outputs);
    }
}

/** The outputs that the last `pulumi up` kept in `HiddenOutputs`. */
export function lastHiddenOutputs(resources: Resources): object {
    return Object.entries(resources).find(([urn]) => urn.includes(`::${hiddenOutputsType}::`))?.[1].outputs ?? {};
}
