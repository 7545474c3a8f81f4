import type { Step } from "../e2e/support/events";

/** The event numbers between which a machine is certainly being changed. */
interface Turn {
    readonly machine: string;
    readonly from: number;
    readonly to: number;
}

/** Describes each violation of the rule that these control planes or etcd members change one at a time. */
export function outOfTurn(steps: readonly Step[], machines: readonly string[]): string[] {
    const turns = machines.flatMap((machine) => turnOf(steps, machine) ?? []).sort((a, b) => a.from - b.from);
    return [
        ...machines
            .filter((name) => !turns.some(({ machine }) => machine === name))
            .map((name) => `${name} did not change`),
        ...turns.flatMap(({ machine, from }, index) => {
            const previous = turns[index - 1];
            return previous === undefined || previous.to < from ? [] : `${machine} overlaps ${previous.machine}`;
        }),
    ];
}

function turnOf(steps: readonly Step[], machine: string): Turn | undefined {
    const find = (step: string, ...ops: string[]): Step | undefined =>
        steps.find(({ name, op }) => name === `${machine}-${step}` && ops.includes(op));
    // All removals begin at once and wait inside their scripts, so a replaced machine's turn starts when its removal ends.
    const removal = find("admit", "delete-replaced");
    const settle = find("settle", "create-replacement", "update");
    const [from, to] =
        removal === undefined
            ? [settle?.began, settle?.ended]
            : [removal.ended, find("join", "create-replacement")?.began];
    return from === undefined || to === undefined ? undefined : { machine, from, to };
}
