import { parseRevisions } from "../../components/workers/revisions";
import { poolOfName } from "../../config/pools";
import { byNumber } from "./names";
import { type ClusterSteps, isNodeCommand, isPool, nodeCommand, nodesWith, stayingNodes } from "./nodes";
import { machineOf, machineTypes, nameOf, parentOf, type Step, typeOf } from "./preview";

interface Rerun {
    readonly node: string;
    readonly script: string;
}

/** The text that the review shows when a script runs again on an existing machine, by script name. */
const scriptDescriptions: Readonly<Record<string, string>> = {
    haproxy: "HAProxy reloads, connections stay open",
    membership: "the configured labels and taints are applied",
    prepare: "its operating system is checked, and reconfigured where needed",
    rollout: "its pool's interrupted update resumes, and the node is reconfigured if needed",
    sysctls: "its kernel parameters are reapplied without a restart",
    "sysctls-globs": "its kernel parameters are reapplied without a restart",
    settle: "its configuration is reconciled, and services restart if needed",
};

/** Maps each existing machine's name to a description of the setup scripts that the update will rerun on it. */
export function reruns(cluster: ClusterSteps): Map<string, string> {
    const byNode = new Map<string, Set<string>>();
    for (const { node, script } of [...machineReruns(cluster.steps), ...workerReruns(cluster)]) {
        const texts = byNode.get(node) ?? new Set();
        byNode.set(node, texts.add(scriptDescriptions[script] ?? `${script} runs again`));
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
        nodesWith(steps, op, ["prepare", "join"]),
    );
    return [
        ...steps.filter(runsAgain).flatMap(({ urn }) => nodeCommand(urn) ?? []),
        ...steps
            .filter((step) => step.urn.endsWith("-rollout") && (step.op === "create" || runsAgain(step)))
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
    const isInPool = (node: string): boolean => `${poolOfName(node)}-rollout` === nameOf(urn);
    const [from, to] = [stdinOf(oldState), stdinOf(newState)];
    const [before, after] = [parseRevisions(from), parseRevisions(to)];
    const resumes = from === to && !renewed.some(isInPool);
    return staying.filter(isInPool).flatMap((node) => {
        const [was, is] = [before.get(node), after.get(node)];
        // `machine` is a checksum of the worker's configuration. If it is changed or unknown, expect "settle" to rerun.
        if (is === undefined || was?.machine !== is.machine || renewed.includes(node)) {
            return [{ node, script: "settle" }];
        }
        const scripts = [...(resumes ? ["rollout"] : []), ...(was.node === is.node ? [] : ["membership"])];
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
