import type * as pulumi from "@pulumi/pulumi";
import pLimit from "p-limit";
import { resolveOutputs } from "../../base/resolveOutputs";
import { loginsAtOnce } from "./login";

/** Spreads out the start of steps that log in to one machine, so that its sshd drops none of them. */
export class LoginPace {
    private readonly slots = pLimit(loginsAtOnce);

    /** A step gives up its slot after `loginSeconds` at the latest, so steps that wait for each other cannot deadlock. */
    constructor(private readonly loginSeconds = 2) {}

    /** Calls `declare` with an entry for `dependsOn`. It resolves after `inputs`, and adds no dependency to the state. */
    declare<Step extends pulumi.Resource>(inputs: unknown, declare: (turn: pulumi.Resource) => Step): Step {
        const turn = new Promise<[]>((start) => {
            const occupy = (release: () => void): void => {
                start([]);
                setTimeout(release, this.loginSeconds * 1000).unref();
                resolveOutputs(step.urn).then(release, release);
            };
            const queue = (): Promise<void> => this.slots(() => new Promise<void>(occupy));
            void resolveOutputs(inputs).then(queue, queue);
        });
        // Pulumi awaits and flattens the entries of `dependsOn`.
        const step = declare(turn as unknown as pulumi.Resource);
        return step;
    }
}
