import { allMachines } from "../changes/restores";
import { byFirstNode, byNumber } from "./names";
import { machineOf, nameOf, parentOf, type Preview, type Step, typeOf } from "./preview";
import { inTurn } from "./turns";

/** One thing that the update does. */
export interface Happening {
    readonly nodes: readonly string[];
    readonly what: string;
    /** The key that was edited; empty where the preview names none. */
    readonly why: string;
    /** Who notices it, and for how long at most; empty for nobody. */
    readonly noticed: string;
    /** Whether no later edit brings back what was before. */
    readonly isFinal: boolean;
}

/** Components that stand for a machine. */
const ofMachines = /^kubeadm:index:(Node|EtcdMember|LoadBalancer)$/;

/** Why the engine would not begin, line by line; empty when it would. */
export function refusals({ diagnostics }: Preview): string[] {
    return diagnostics
        .filter(({ severity }) => severity === "error")
        .flatMap(({ message }) => message.trim().split("\n"))
        .map((line) => line.replace(/^error: /, ""))
        .filter((line) => line !== "" && !/^(preview failed|update failed)$/.test(line));
}

/** What happens, in the order in which it does: to machines that stay or come, in the cluster, and to those that leave. */
export function happenings(preview: Preview): Happening[] {
    const told = preview.diagnostics.flatMap(effectIn);
    const machines = preview.steps.filter(({ urn }) => ofMachines.test(typeOf(urn)));
    const members = machines.filter(({ urn }) => typeOf(urn) === "kubeadm:index:EtcdMember");
    const nodes = machines.filter((step) => !members.includes(step));
    return [
        ...inTurn([
            ...told,
            ...group(members, "create", "new in etcd"),
            ...group(nodes, "create", "new in the cluster"),
            ...(isOnAll(told) ? [] : repeatedSteps(preview.steps, told)),
        ]),
        ...(isOnAll(told) ? [] : uploadChanges(preview.steps)),
        ...addonChanges(preview.steps),
        ...cloudChanges(preview.steps),
        ...group(nodes, "delete", "is drained and leaves the cluster, and what its disks hold is lost", true),
        ...group(members, "delete", "leaves etcd, and what its disks hold is lost", true),
    ];
}

/** Whether something happens to all machines, so that no other change of one is worth a word. */
export function isOnAll(happens: readonly Happening[]): boolean {
    return happens.some(({ nodes }) => nodes.includes(allMachines));
}

/** "control-plane-1, control-plane-2: kube-apiserver restarts, one node at a time (apiServerExtraArgs)" */
function effectIn({ severity, message }: Preview["diagnostics"][number]): Happening[] {
    const [, nodes = "", what, why = ""] = /^([^:]+): (.+) \(([^()]+)\)\s*$/.exec(message) ?? [];
    return severity !== "info" || what === undefined
        ? []
        : [happening(nodes.split(", "), what, why, isFinal(what, why))];
}

function happening(nodes: readonly string[], what: string, why = "", final = false): Happening {
    return { nodes, what, why, noticed: noticed(nodes, what), isFinal: final };
}

/** An API server that restarts is one of several, unless the cluster has only this one; a control plane that leaves never is. */
function noticed(nodes: readonly string[], what: string): string {
    if (nodes.includes(allMachines)) {
        return "the cluster gives no answer until then, and all of its pods start again";
    }
    const isControlPlane = nodes.some((name) => name.startsWith("control-plane-"));
    const stops = isControlPlane && /apiserver|static pods/.test(what);
    const leaves = isControlPlane && /\bleaves\b/.test(what);
    return [
        ...(stops && nodes.length === 1 ? ["the API gives no answer until it is back"] : []),
        ...((stops && nodes.length > 1) || leaves ? ["the API may pause for up to 5 s at a time"] : []),
        ...(/\bdrained\b/.test(what) ? ["its pods move to other nodes"] : []),
    ].join("; ");
}

/** Kubernetes has no downgrade, nor has the key for Secrets, and a restore gives up what was written after the snapshot. */
function isFinal(what: string, why: string): boolean {
    return /^(kubernetesVersion|encryptionKeyVersion)/.test(why) || why === "restoreFrom" || what.includes("is lost");
}

function group(steps: readonly Step[], op: string, what: string, final = false): Happening[] {
    const nodes = steps.filter((step) => step.op === op).map(({ urn }) => machineOf(urn));
    return nodes.length === 0 ? [] : [happening(nodes.sort(byNumber), what, "", final)];
}

/** Steps that run again on nodes of which nothing else is told: those of another version of the program, for example. */
function repeatedSteps(steps: readonly Step[], told: readonly Happening[]): Happening[] {
    const known = new Set(told.flatMap(({ nodes }) => nodes));
    const comingOrGoing = new Set(steps.filter(({ op }) => op === "create" || op === "delete").map(({ urn }) => urn));
    const byNode = new Map<string, string[]>();
    for (const step of steps.filter((each) => typeOf(each.urn).startsWith("command:") && isRun(each))) {
        const parent = parentOf(step);
        const node = machineOf(parent);
        if (ofMachines.test(typeOf(parent)) && !known.has(node) && !comingOrGoing.has(parent)) {
            const name = nameOf(step.urn).replace(`${nameOf(parent)}-`, "");
            byNode.set(node, [...new Set([...(byNode.get(node) ?? []), whatItDoes[name] ?? `${name} runs again`])]);
        }
    }
    const bySteps = new Map<string, string[]>();
    for (const [node, names] of byNode) {
        const list = names.join(", ");
        bySteps.set(list, [...(bySteps.get(list) ?? []), node]);
    }
    return [...bySteps].map(([list, nodes]) => happening(nodes.sort(byNumber), list)).sort(byFirstNode);
}

/** What a step does to a machine that is there already. */
const whatItDoes: Readonly<Record<string, string>> = {
    haproxy: "HAProxy reloads, connections go on",
    membership: "its labels and taints are set",
    prepare: "its system is checked, and set up where it differs",
    sysctls: "its kernel parameters are set again, nothing restarts",
    settle: "what differs is changed, and restarted if it has to be",
};

/** Whether a command does anything: an update of some is only a record. */
function isRun({ op, newState }: Step): boolean {
    return op === "update"
        ? newState?.inputs?.["update"] !== doesNothing
        : op === "replace" || op === "create-replacement";
}

const doesNothing = "cat >/dev/null";

/** Machines that begin or cease to send their snapshots to S3, or do so with other settings. */
function uploadChanges(steps: readonly Step[]): Happening[] {
    const uploads = steps
        .filter((step) => typeOf(parentOf(step)) === "kubeadm:index:SnapshotUploads")
        .map((step) => ({ ...step, urn: step.urn.replace(/-upload$/, "") }));
    return [
        ...group(uploads, "create", "sends its snapshots of etcd to S3, the first one now"),
        ...group(uploads, "update", "sends its snapshots of etcd to S3 with other settings, the first one now"),
        ...group(uploads, "delete", "sends no more snapshots of etcd to S3; those that are there stay"),
    ];
}

/** Stands for what runs in the cluster on whichever node. */
export const cluster = "the cluster";

/** What applications notice of an addon that comes or goes. */
const addonsNoticed: Readonly<Record<string, string>> = {
    "network-policies is new": "NetworkPolicies that the cluster has are enforced from then on",
    "network-policies is removed": "NetworkPolicies are not enforced any more",
    "metrics-server is new": "a cluster in which something else serves metrics keeps that one alone",
    "metrics-server is removed":
        "HorizontalPodAutoscalers and `kubectl top` have no metrics, unless another one serves them",
};

/** Manifests that the program keeps applied. One whose text is empty is taken out. */
function addonChanges(steps: readonly Step[]): Happening[] {
    return steps
        .filter(({ urn, op }) => typeOf(urn) === "kubeadm:index:Addon" && ["create", "update"].includes(op))
        .map(({ urn, oldState, newState }) => {
            const [before = "", after = ""] = [oldState, newState].map((state) => state?.inputs?.["manifest"]);
            const change = after === "" ? "is removed" : before === "" ? "is new" : "changes, and its pods restart";
            const what = `${nameOf(urn)} ${change}`;
            return { ...happening([cluster], what), noticed: addonsNoticed[what] ?? "" };
        });
}

/** What changes in a cloud account. */
function cloudChanges(steps: readonly Step[]): Happening[] {
    const words: Readonly<Record<string, string>> = {
        create: "is made",
        update: "is changed",
        replace: "is replaced",
        delete: "is deleted",
    };
    return Object.entries(words).flatMap(([op, what]) => {
        const resources = steps.filter((step) => step.op === op && typeOf(step.urn).startsWith("aws:"));
        const names = resources.map(({ urn }) => `${typeOf(urn).split(":").at(-1) ?? ""} ${nameOf(urn)}`);
        return names.length === 0 ? [] : [happening(names, what, "", op === "delete")];
    });
}
