/* The scripts that machines get. Most of a worker's are not inputs of a resource, so they are taken from its pool. */
import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { resolveKnown } from "../../base/resolveOutputs";
import { throughProxy } from "../../components/machine/httpProxy";
import { resourceNameOf } from "../../components/machine/machine";
import type { NodeArgs } from "../../components/node/context";
import { runOf } from "../../components/node/runStep";
import { needsServingCertificate } from "../../components/node/serving";
import { prepare } from "../../components/node/stepList";
import { storeJoin } from "../../components/workers/storedScripts";
import { WorkerPool } from "../../components/workers/workerPool";
import { runsOf } from "../../components/workers/workerScripts";
import { tokenText } from "./clusterOutputs";
import type { MockPulumi } from "./mockPulumi";

export interface Step {
    /** Such as `worker-1-settle`, whether or not a resource has this name. */
    readonly name: string;
    /** The script with its variables. A worker's `join` includes the stored script that it calls. */
    readonly script: string;
    readonly connection: Readonly<Record<string, unknown>> | undefined;
}

const poolsByMonitor = new WeakMap<object, WorkerPool[]>();
const join = Reflect.get(WorkerPool.prototype, "join");
WorkerPool.prototype.join = function (args) {
    const monitor = pulumi.runtime.getMonitor() ?? {};
    poolsByMonitor.set(monitor, [...(poolsByMonitor.get(monitor) ?? []), this]);
    return join.call(this, args);
};

/** The arguments of all workers, with a placeholder for each certificate that the program would issue. */
export async function workersOf(engine: MockPulumi): Promise<NodeArgs[]> {
    await engine.resources();
    const serving = { certPem: pulumi.output("kubelet certificate"), keyPem: pulumi.output("private kubelet key") };
    return (poolsByMonitor.get(engine.monitor) ?? [])
        .flatMap(({ workers }) => workers)
        .map(({ args }) => (needsServingCertificate(args) ? { ...args, serving } : args));
}

/** All Commands that have a stdin, and the scripts that the program runs for workers, sorted by name. */
export async function allSteps(engine: MockPulumi): Promise<Step[]> {
    const commands = (await engine.resources())
        .filter(({ inputs }) => "stdin" in inputs)
        .map(({ name, inputs }) => ({ name, script: inputs.stdin, connection: inputs.connection }) as Step);
    const steps = new Map(commands.map((step) => [step.name, step]));
    for (const worker of await workersOf(engine)) {
        const prefix = resourceNameOf(worker.machine);
        const runs = [
            runOf(prepare, worker),
            ...runsOf("reconfigure", worker),
            ...runsOf("finish", worker, pulumi.output(tokenText)),
        ];
        for (const run of runs) {
            const { script, values } = throughProxy(run.httpProxy, run);
            const name = `${prefix}-${script.name}`;
            const connection = await resolveKnown(run.connection);
            steps.set(name, { name, script: script.render(await resolveKnown(values)), connection });
        }
        const call = steps.get(`${prefix}-join`) ?? assert.fail(`${prefix} does not join`);
        const { STORED_TEXT } = await resolveKnown(storeJoin(worker).values);
        steps.set(call.name, { ...call, script: `${call.script}${STORED_TEXT as string}` });
    }
    return [...steps.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

export async function stepOf(engine: MockPulumi, name: string): Promise<Step> {
    return (await allSteps(engine)).find((step) => step.name === name) ?? assert.fail(`there is no step ${name}`);
}

export async function scriptOf(engine: MockPulumi, name: string): Promise<string> {
    return (await stepOf(engine, name)).script;
}
