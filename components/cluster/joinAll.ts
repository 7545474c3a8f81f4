import * as pulumi from "@pulumi/pulumi";
import { opened } from "../../base/opened";
import type { RemoteScript } from "../machine/remoteScript";
import type { JoinArgs, Node } from "../node/node";
import { tellJoins } from "./joinProgress";
import { type LaneNode, turns } from "./lanes";

/** No node waits for another one to join; what can disturb a running node goes through lanes. */
export function joinAll(
    nodes: readonly Node[],
    lanes: readonly LaneNode[],
    first: readonly pulumi.Resource[],
    args: Omit<JoinArgs, "settlesAfter">,
): void {
    const before = turns(lanes);
    const byName = new Map(nodes.map((node) => [node.machine.name, node]));
    const lastControlPlane = nodes.filter(({ machine }) => machine.role === "control-plane").at(-1);
    for (const node of nodes) {
        const turn = before.get(node.machine.name);
        const ahead = byName.get(turn?.after ?? "");
        const step = turn?.until === "member" ? ahead?.member : ahead?.settled;
        if (step === undefined) {
            node.join({ ...args, settlesAfter: first });
        } else {
            const standIn = node.machine.role === "worker" ? lastControlPlane?.settled : undefined;
            node.join({ ...args, settlesAfter: [...first, standIn === undefined ? step : whenDone(step, standIn)] });
        }
    }
    if (!pulumi.runtime.isDryRun()) {
        const joins = lanes
            .filter(({ isKnown }) => !isKnown)
            .map(({ name }) => [name, endsWell(byName.get(name)?.member)] as const);
        void tellJoins(new Map(joins), (line) => pulumi.log.info(line));
    }
}

async function endsWell(step: RemoteScript | undefined): Promise<boolean> {
    return typeof (await opened(step?.stdout).catch(() => undefined)) === "string";
}

/**
 * Waits for a step, then gives an earlier one to be recorded in its place: turns of workers shift as their pool grows, and the
 * engine writes its whole state for each dependency that shifts (ADR 25). A step that did not end well is given itself, so that
 * the engine leaves out what comes after it, also with --continue-on-error.
 */
async function whenDone(step: RemoteScript, earlier: RemoteScript): Promise<RemoteScript> {
    return pulumi.runtime.isDryRun() || (await endsWell(step)) ? earlier : step;
}
