import { didYouMean } from "../base/names";
import { type Described, type DescribedMachine, isInFront } from "../status/described";
import type { Section } from "../status/finding";
import { judge } from "../status/judge";
import { valueOf } from "../status/learnt";
import { reportOf, type Seen } from "../status/seen";

/** What a node is drained for, as its mark has it. */
export const reason = "reboot";

/** What is wrong in other sections is no worse while one machine is away. */
const concerned: readonly Section[] = ["cluster", "nodes", "etcd", "load balancers"];

/**
 * The machines to reboot, in their order: the named ones, else those that need it. One that an interrupted run has left drained
 * comes first. Throws for a name that is none of them.
 */
export function queueOf(described: Described, seen: Seen, named: readonly string[] | "all"): DescribedMachine[] {
    const machines = described.machines.filter((machine) => !isInFront(machine));
    const known = machines.map(({ name }) => name);
    const names = named === "all" ? known : named;
    const wrong = names.find((name) => !known.includes(name));
    if (wrong !== undefined) {
        throw new Error(
            `${wrong} is neither a node nor a member of etcd; ${didYouMean(wrong, known, "npm run status lists them")}`,
        );
    }
    const asked = machines.filter(({ name }) =>
        names.length > 0 ? names.includes(name) : reportOf(seen, name)?.needsReboot,
    );
    return [...new Set([...machines.filter(({ name }) => isBegun(seen, name)), ...asked])];
}

/** Whether a run has drained this node and not seen it back. */
export function isBegun(seen: Seen, node: string): boolean {
    return valueOf(seen.api)?.nodes.find(({ name }) => name === node)?.drainedFor === reason;
}

/** Why the cluster cannot do without a machine now; empty when it can. */
export function obstacles(described: Described, seen: Seen): string[] {
    const drained = (valueOf(seen.api)?.nodes ?? []).filter(({ drainedFor }) => drainedFor !== undefined);
    return [
        ...problemsIn(concerned, described, seen),
        ...drained.map(({ name }) => `${name}: is drained for another change, which has not ended`),
    ];
}

/** The same of the quorum of etcd alone, which no drain has a part in. */
export function etcdObstacles(described: Described, seen: Seen): string[] {
    const silent = described.etcdMembers.filter((name) => reportOf(seen, name) === undefined);
    return [...silent.map((name) => `${name}: gives no report`), ...problemsIn(["etcd"], described, seen)];
}

function problemsIn(sections: readonly Section[], described: Described, seen: Seen): string[] {
    return judge(described, seen, { certificateDays: 0 })
        .filter(({ severity, section }) => severity !== "note" && sections.includes(section))
        .map(({ subject, what }) => `${subject}: ${what}`);
}
