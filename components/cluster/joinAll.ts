import * as pulumi from "@pulumi/pulumi";
import { opened } from "../../base/opened";
import type { RemoteScript } from "../machine/remoteScript";
import type { JoinArgs, Node } from "../node/node";
import { tellJoins } from "./joinProgress";
import { type LaneNode, turns } from "./lanes";

/** What orders the steps that can disturb a running node. */
export interface Order {
    readonly lanes: readonly LaneNode[];
    /** These two come before all of them. */
    readonly gate: pulumi.Resource;
    readonly runningEtcd: readonly pulumi.Resource[];
    /** Whether all nodes have joined as they are described. Then none is disturbed, and none waits for its turn. */
    readonly isAsMade: Promise<boolean>;
}

/** No node waits for another one to join; what can disturb a running node goes through lanes. */
export function joinAll(
    nodes: readonly Node[],
    { lanes, gate, runningEtcd, isAsMade }: Order,
    args: Omit<JoinArgs, "settlesAfter">,
): void {
    const before = turns(lanes);
    const byName = new Map(nodes.map((node) => [node.machine.name, node]));
    for (const node of nodes) {
        const turn = before.get(node.machine.name);
        const ahead = byName.get(turn?.after ?? "");
        const step = turn?.until === "member" ? ahead?.member : ahead?.settled;
        const awaited = isAsMade.then((waitsForNone) => {
            if (step === undefined || waitsForNone) {
                return gate;
            }
            return node.machine.role === "worker" ? whenDone(step, gate) : step;
        });
        node.join({ ...args, settlesAfter: [gate, ...runningEtcd, awaited] });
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
async function whenDone(step: RemoteScript, earlier: pulumi.Resource): Promise<pulumi.Resource> {
    return pulumi.runtime.isDryRun() || (await endsWell(step)) ? earlier : step;
}
