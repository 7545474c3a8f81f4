import { join, membership, prepare, rollout, settle, stepOfResource } from "../../components/node/stepList";
import { parseChecksums } from "../../components/workers/checksums";
import { poolOfName } from "../../config/pools";
import { byNumber } from "./names";
import { type ClusterSteps, isNodeCommand, isPool, nodeCommand, nodesWith, stayingNodes } from "./nodes";
import { machineOf, machineTypes, nameOf, parentOf, type Step, typeOf } from "./preview";

interface Rerun {
    readonly node: string;
    readonly script: string;
}

/** Maps each existing machine's name to a description of the setup scripts that the update will rerun on it. */
export function reruns(cluster: ClusterSteps): Map<string, string> {
    const byNode = new Map<string, Set<string>>();
    for (const { node, script } of [...machineReruns(cluster.steps), ...workerReruns(cluster)]) {
        const texts = byNode.get(node) ?? new Set();
        byNode.set(node, texts.add(stepOfResource(`${node}-${script}`)?.review ?? `${script} runs again`));
    }
    return new Map([...byNode].map(([node, texts]) => [node, [...texts].join(", ")]));
}

/** The scripts that run again on control planes, etcd members and load balancers. */
function machineReruns(steps: readonly Step[]): Rerun[] {
    const createdOrDeleted = new Set(
        steps.filter(({ op }) => op === "create" || op === "delete").map(({ urn }) => urn),
    );
    return steps.filter(runsAgain).flatMap((step) => {
        const parent = parentOf(step);
        return machineTypes.test(typeOf(parent)) && !isPool(parent) && !createdOrDeleted.has(parent)
            ? [{ node: machineOf(parent), script: nameOf(step.urn).replace(`${nameOf(parent)}-`, "") }]
            : [];
    });
}

function workerReruns(cluster: ClusterSteps): Rerun[] {
    const staying = stayingNodes(cluster);
    // Sort the preview's steps, because their order varies between runs and `--reviewed` compares two reviews as text.
    const steps = cluster.steps
        .filter((step) => isPool(parentOf(step)) && isNodeCommand(step.urn))
        .sort((one, other) => byNumber(one.urn, other.urn));
    const renewed = ["create", "replace", "create-replacement"].flatMap((op) =>
        nodesWith(steps, op, [prepare.name, join.name]),
    );
    return [
        ...steps.filter(runsAgain).flatMap(({ urn }) => nodeCommand(urn) ?? []),
        ...steps
            .filter((step) => stepOfResource(step.urn) === rollout && (step.op === "create" || runsAgain(step)))
            .flatMap((step) => rolloutReruns(step, { staying, renewed })),
    ].filter(({ node }) => staying.includes(node));
}

/**
 * Lists the scripts that a rolling update will rerun on a pool's workers.
 * - `staying`: the nodes that are in the cluster both before and after the update.
 * - `renewed`: the workers on which Pulumi will run the setup script `prepare` or `join`.
 */
function rolloutReruns(
    { urn, oldState, newState }: Step,
    { staying, renewed }: Readonly<Record<"staying" | "renewed", readonly string[]>>,
): Rerun[] {
    const isInPool = (node: string): boolean => `${poolOfName(node)}-${rollout.name}` === nameOf(urn);
    const [from, to] = [stdinOf(oldState), stdinOf(newState)];
    const [before, after] = [parseChecksums(from), parseChecksums(to)];
    const resumes = from === to && !renewed.some(isInPool);
    return staying.filter(isInPool).flatMap((node) => {
        const [was, is] = [before.get(node), after.get(node)];
        // `machine` is a checksum of the worker's configuration. If it is changed or unknown, expect "settle" to rerun.
        if (is === undefined || was?.machine !== is.machine || renewed.includes(node)) {
            return [{ node, script: settle.name }];
        }
        const scripts = [...(resumes ? [rollout.name] : []), ...(was.node === is.node ? [] : [membership.name])];
        return scripts.map((script) => ({ node, script }));
    });
}

function stdinOf(state: Step["newState"]): string {
    const stdin = state?.inputs?.["stdin"];
    return typeof stdin === "string" ? stdin : "";
}

/**
 * Whether this step reruns a Command's script. True for a replacement, and for an update unless the Command's `update`
 * input is `noOpCommand`.
 */
function runsAgain({ op, urn, newState }: Step): boolean {
    const updates = op === "update" && newState?.inputs?.["update"] !== noOpCommand;
    return typeOf(urn).startsWith("command:") && (updates || op === "replace" || op === "create-replacement");
}

const noOpCommand = "cat >/dev/null";
