import { randomUUID } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { withoutDependencies } from "../../base/withoutDependencies";
import { storedInput } from "../machine/receipts";
import { type Attempt, noClaim, type SavedAttempt } from "./claims";

/** Stores an attempt to change the cluster in the Pulumi state, with a new claim unless it has one. */
export class UpdateClaim extends pulumi.ComponentResource {
    /** Resolves once the state holds the claim. If Pulumi skipped the resource, it is the previous one. */
    readonly stored: Promise<string>;
    /** The same for the inputs of steps. In a preview, a new claim is unknown. */
    readonly claim: pulumi.Output<string>;

    constructor(name: string, attempt: Attempt | SavedAttempt, opts: pulumi.ComponentResourceOptions) {
        super("kubeadm:index:UpdateClaim", name, {}, opts);
        const isPreview = pulumi.runtime.isDryRun();
        // A random value in a preview would differ from that of a saved review or plan.
        const claim = isPreview ? pulumi.runtime.unknownValue : `${attempt.serial}-${randomUUID().slice(-12)}`;
        const stash = new pulumi.Stash(
            `${name}-claim`,
            { input: { claim, ...attempt } },
            { parent: this, hideDiffs: ["input"] },
        );
        this.stored = storedInput<SavedAttempt>(stash).then((saved) => saved?.claim ?? noClaim);
        this.claim = withoutDependencies(isPreview ? stash.input.apply(() => this.stored) : this.stored);
        this.registerOutputs();
    }
}

/**
 * Options that make the engine refuse `up --plan` at this resource, instead of halfway through the update (ADR 19).
 * A program cannot see that flag. But an option that differs from the preview violates the plan, and the engine prints
 * it. Without a plan, this one has no effect.
 */
export function refusePlans(): pulumi.ResourceOptions {
    const advice =
        "a change of the cluster cannot follow a plan, and nothing was changed; run pulumi up without --plan, --strict and PULUMI_EXPERIMENTAL";
    return pulumi.runtime.isDryRun() ? { ignoreChanges: [JSON.stringify([advice])] } : {};
}
