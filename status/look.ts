import { accessOf, askApi, endOfAccess } from "./askApi";
import { askMachine } from "./askMachine";
import { describedBy, kubeconfigOf } from "./described";
import { inParallel } from "./inParallel";
import type { Options } from "./options";
import type { Seen } from "./seen";
import { machinesAtOnce } from "./ssh";

/** Asks the API and all machines of the cluster that a stack's outputs describe. */
export async function look(outputs: unknown, way: Pick<Options, "isCutOff" | "server">): Promise<Seen> {
    const access = accessOf(kubeconfigOf(outputs));
    const { isCutOff, server = access.server } = way;
    const [api, reports] = await Promise.all([
        isCutOff ? { problem: "there is no way to it from here; see above" } : askApi({ ...access, server }),
        inParallel(
            describedBy(outputs).machines,
            machinesAtOnce,
            async (machine) => [machine.name, await askMachine(machine)] as const,
        ),
    ]);
    return { at: new Date(), machines: new Map(reports), api, isCutOff, kubeconfigEnd: endOfAccess(access) };
}
