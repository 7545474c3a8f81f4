import { Script } from "../../../components/machine/script";
import type { Access } from "../../health/askApi";
import type { MachineAction } from "../../health/fix";
import type { Described, DescribedMachine } from "../../stack/described";
import type { OpenCluster } from "../../stack/openCluster";
import { outputOf } from "../../stack/ssh";
import type { Stack } from "../../stack/stack";

/** The cluster that is being repaired. */
export interface Target extends OpenCluster {
    readonly stack: Stack;
    readonly access: Access;
    readonly say: (text: string) => void;
}

export type EtcdAction = "compact" | "defragment" | "disarm";

const script = new Script("cli/commands/repair/repair-machine.sh");

export function machineNamed({ machines }: Described, name: string): DescribedMachine {
    const machine = machines.find((each) => each.name === name);
    if (machine === undefined) {
        throw new Error(`the stack has no machine named ${name}`);
    }
    return machine;
}

export async function actOn(machine: DescribedMachine, action: MachineAction | EtcdAction, target = ""): Promise<void> {
    const input = script.render({ NODE: machine.name, DO: action, TARGET: target });
    await outputOf(machine, { command: "bash -s", input, limitSeconds: 1500 });
}
