/* Turns the entries of stepList.ts into calls and resources. */
import * as pulumi from "@pulumi/pulumi";
import type { LocalScript } from "../machine/localScript";
import { resourceNameOf } from "../machine/machine";
import { reversibleStep } from "../machine/overSsh";
import { avoiding } from "../machine/peers";
import type { RemoteRun } from "../machine/runScript";
import type { NodeArgs } from "./context";
import { admit, type NodeStep, stepsOf } from "./stepList";

/** The call of a step's script for one node. Only steps of the stages "join" and "finish" need the token. */
export function runOf(step: NodeStep, node: NodeArgs, token = pulumi.output("")): RemoteRun {
    const { machine, context } = node;
    const { connection } = step.runsOn === "admin" ? context.admin : machine;
    return {
        connection: step === admit ? avoiding(machine.name, connection) : connection,
        script: step.script(node),
        values: step.values(node, token),
        httpProxy: step.downloads === true ? context.httpProxy : undefined,
        limitSeconds: step.limitSeconds,
    };
}

/** Declares the resources of a node's reversible steps. Deleting one undoes its step, unless the machine is deleted. */
export function reversibleSteps(
    node: NodeArgs,
    prepared: pulumi.CustomResource,
    parent: pulumi.Resource,
): LocalScript[] {
    const { machine } = node;
    const resources: LocalScript[] = [];
    for (const step of stepsOf("prepare", node).filter(({ isReversible }) => isReversible)) {
        const { script, values } = runOf(step, node);
        // prepare.sh may overwrite what this step sets. Its resource gets a new ID on each run, which reruns this step.
        const args = { machine, script, values: { ...values, PREPARED: prepared.id } };
        const name = `${resourceNameOf(machine)}-${step.name}`;
        resources.push(reversibleStep(name, args, { parent, dependsOn: [prepared, ...resources] }));
    }
    return resources;
}
