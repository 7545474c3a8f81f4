import { createHmac } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { throughProxy } from "../machine/httpProxy";
import type { RemoteRun } from "../machine/runScript";
import type { NodeArgs } from "../node/context";
import { runOf } from "../node/runStep";
import { needsServingCertificate } from "../node/serving";
import { join, type Stage, stepsOf } from "../node/stepList";
import type { WorkerChecksums } from "./checksums";

/** The script calls of one stage of a worker's steps. */
export function runsOf(stage: Stage, worker: NodeArgs, token?: pulumi.Output<string>): RemoteRun[] {
    return stepsOf(stage, worker).map((step) => runOf(step, worker, token));
}

/** Computes checksums of the intents of a worker's steps, to detect when the worker needs an update. */
export function checksumsOf(worker: NodeArgs): pulumi.Output<WorkerChecksums> {
    const none = pulumi.output("");
    // Blank out the machine's name and address before hashing. The hash is then known in a preview, and is equal for
    // workers with equal settings.
    const anonymous = {
        name: "",
        nodeName: none,
        address: none,
        ipv6Address: undefined,
        identity: none,
        kubeletArgs: {},
    };
    const args = {
        ...worker,
        machine: { ...worker.machine, ...anonymous },
        customName: undefined,
        ...(needsServingCertificate(worker)
            ? { serving: { certPem: pulumi.output(worker.renewal), keyPem: none } }
            : {}),
    };
    // Reversible steps have their own resources, so a change to them needs no rollout.
    const intentsOf = (stage: Stage): pulumi.Output<string>[] =>
        stepsOf(stage, args)
            .filter(({ isReversible }) => isReversible !== true)
            .map((step) => intentOf(runOf(step, args)));
    // Use an HMAC, because a plain hash would let an attacker test guesses of the passwords in the values.
    const checksum = (content: unknown[]): pulumi.Output<string> =>
        pulumi
            .all([worker.context.pki.encryptionSeed, content])
            .apply(([seed, known]) =>
                createHmac("sha256", seed).update(JSON.stringify(known)).digest("hex").slice(0, 12),
            );
    return pulumi.unsecret(
        pulumi.output({
            machine: checksum([join.script(args).revision, ...intentsOf("prepare"), ...intentsOf("reconfigure")]),
            node: checksum(intentsOf("finish")),
        }),
    );
}

function intentOf(run: RemoteRun): pulumi.Output<string> {
    const { script, values } = throughProxy(run.httpProxy, run);
    script.check(Object.keys(values));
    return pulumi.output(values).apply((known) => script.intent(known));
}
