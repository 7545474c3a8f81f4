import type { Happening } from "../../../cli/review/happenings";
import type { Step } from "./events";

/** What becomes of a machine in an update, as "control-plane-1 changes". */
type Fate = "changes" | "is new" | "is replaced" | "leaves";

/** What an operation on its step `join` says of a machine. */
const fates: Readonly<Record<string, Fate>> = {
    create: "is new",
    "create-replacement": "is replaced",
    delete: "leaves",
};

/** What a review says becomes of each machine: a list for those of which one follows the other, else a sorted one. */
export function fatesSaid(happens: readonly Happening[]): string[][] {
    return groupsOf(happens).map(({ nodes, what }) => nodes.map((node) => `${node} ${fateSaid(what)}`));
}

/** What became of each machine in an update, in the order in which they were done, cut as the review's lists are. */
export function fatesIn(
    steps: readonly Step[],
    happens: readonly Happening[],
    reported?: readonly string[],
): string[][] {
    const ofMachines = steps.filter(({ type }) => type.startsWith("command:"));
    // With a stand-in plugin no rollout runs or reports its workers, so it counts for those that the review names.
    const rollout = ofMachines.filter(({ name }) => name === "worker-rollout");
    const rolledOut =
        reported ??
        groupsOf(happens)
            .filter(({ what }) => rollout.length > 0 && fateSaid(what) !== "leaves")
            .flatMap(({ nodes }) => nodes.filter((node) => node.startsWith("worker-")));
    const machines = [...new Set([...rolledOut, ...ofMachines.flatMap(({ name }) => machineOf(name) ?? [])])];
    const done = machines
        .map((machine) => {
            const own = ofMachines.filter(({ name }) => machineOf(name) === machine);
            return { text: `${machine} ${fateIn(own)}`, end: endOf(rolledOut.includes(machine) ? rollout : own) };
        })
        .sort((one, other) => one.end - other.end)
        .map(({ text }) => text);
    const cut = groupsOf(happens).map(({ nodes, inTurn }) => {
        const group = done.splice(0, nodes.length);
        return inTurn ? group : group.sort();
    });
    return done.length === 0 ? cut : [...cut, done];
}

interface Group {
    readonly nodes: readonly string[];
    readonly what: string;
    readonly inTurn: boolean;
}

/** Each machine where it is named first. */
function groupsOf(happens: readonly Happening[]): Group[] {
    const known = new Set<string>();
    return happens.flatMap(({ nodes, what }) => {
        // Workers and control planes are removed concurrently, though the review has a line for each kind.
        const together = fateSaid(what) === "leaves" ? happens.filter((other) => other.what === what) : [{ nodes }];
        const own = together.flatMap((each) => each.nodes).filter((node) => !known.has(node));
        own.forEach((node) => known.add(node));
        const inTurn = /, one (node|member) at a time$/.test(what);
        return own.length === 0 ? [] : [{ nodes: inTurn ? own : own.sort(), what, inTurn }];
    });
}

function fateSaid(what: string): Fate {
    if (/^joins (the cluster|etcd as a new member)$/.test(what)) {
        return "is new";
    }
    if (what.includes("another machine")) {
        return "is replaced";
    }
    return /\bleaves\b/.test(what) ? "leaves" : "changes";
}

/** By its step `join`, which runs once on a machine. An update of it runs nothing. */
function fateIn(steps: readonly Step[]): Fate {
    const [fate = "changes"] = steps.filter(({ name }) => name.endsWith("-join")).flatMap(({ op }) => fates[op] ?? []);
    return fate;
}

/** When the last of its steps had ended; what is deleted after a replacement does not count. */
function endOf(steps: readonly Step[]): number {
    const made = steps.filter(({ op }) => !op.startsWith("delete"));
    return Math.max(...(made.length === 0 ? steps : made).map(({ ended }) => ended ?? Infinity));
}

/** The machine that a step is about: machines-worker-1 and worker-1-join are about worker-1. */
function machineOf(step: string): string | undefined {
    return /load-balancer|(?:control-plane|worker|etcd)-\d+/.exec(step)?.[0];
}
