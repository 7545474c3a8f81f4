import type { Happening } from "../../../cli/review/happenings";
import type { Step } from "./events";

/** What happens to a machine in an update, as in "control-plane-1 changes". */
type Fate = "changes" | "is new" | "is replaced" | "leaves";

/** The fate implied by each operation on a machine's `join` step. */
const fates: Readonly<Record<string, Fate>> = {
    create: "is new",
    "create-replacement": "is replaced",
    delete: "leaves",
};

/** The fates that a review predicts, in groups. Sequential groups keep their order; the others are sorted. */
export function fatesSaid(happens: readonly Happening[]): string[][] {
    return groupsOf(happens).map(({ nodes, what }) => nodes.map((node) => `${node} ${fateSaid(what)}`));
}

/** The actual fates in an update, in order of completion and grouped like those of the review. */
export function fatesIn(
    steps: readonly Step[],
    happens: readonly Happening[],
    reported?: readonly string[],
): string[][] {
    const ofMachines = steps.filter(({ type }) => type.startsWith("command:"));
    // With a fake plugin the rollout reports no workers, so assume that it covers those named in the review.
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

/** Groups machines by the review entry that first names them. */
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

/** Derives the fate from the `join` step, which runs once per machine. Updating that step runs nothing. */
function fateIn(steps: readonly Step[]): Fate {
    const [fate = "changes"] = steps.filter(({ name }) => name.endsWith("-join")).flatMap(({ op }) => fates[op] ?? []);
    return fate;
}

/** The sequence number at which the last step finished, ignoring deletions after a replacement. */
function endOf(steps: readonly Step[]): number {
    const made = steps.filter(({ op }) => !op.startsWith("delete"));
    return Math.max(...(made.length === 0 ? steps : made).map(({ ended }) => ended ?? Infinity));
}

/** Returns the machine that a step belongs to: worker-1 for both machines-worker-1 and worker-1-join. */
function machineOf(step: string): string | undefined {
    return /load-balancer|(?:control-plane|worker|etcd)-\d+/.exec(step)?.[0];
}
