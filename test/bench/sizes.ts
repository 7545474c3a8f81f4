import { statSync } from "node:fs";
import { join } from "node:path";
import { Copy, show } from "./commands";
import { SimulatedMachines } from "./simulated/machines";

const columns = [
    "workers",
    "state",
    "state for each",
    "join of each, state written once",
    "second `up`",
    "one more worker",
    "machines contacted for it",
];

const [folder = "", stack = "", hostKeys = "", ...sizes] = process.argv.slice(2);
const copy = new Copy(folder, stack);

void main();

async function main(): Promise<void> {
    const machines = new SimulatedMachines(hostKeys);
    // The network of sizes.sh.
    copy.configure({ localSubnet: "172.30.76.0/22", podSubnet: "10.244.0.0/14" });
    await growTo(0);
    const rows = [columns, columns.map(() => "---")];
    let before = 0;
    for (const workers of sizes.map(Number)) {
        rows.push(await measure({ before, workers }, machines));
        before = workers + 1;
    }
    machines.stop();
    console.log(rows.map((cells) => `| ${cells.join(" | ")} |`).join("\n"));
}

async function measure(
    { before, workers }: { readonly before: number; readonly workers: number },
    machines: SimulatedMachines,
): Promise<string[]> {
    const eachJoin = (await growTo(workers)) / (workers - before);
    const secondUp = await copy.timed("second up", copy.up);
    const bytes = stateBytes();
    copy.configure({ workerNodes: workers + 1 });
    machines.contacted.clear();
    const addWorker = await copy.timed("one more worker", copy.up);
    return [
        String(workers),
        `${(bytes / 1e6).toFixed(1)} MB`,
        `${Math.round((stateBytes() - bytes) / 1000)} kB`,
        `${eachJoin.toFixed(2)} s`,
        show(secondUp),
        show(addWorker),
        [...machines.contacted].sort().join(", "),
    ];
}

/** With all writes of the state, hundreds of workers would take hours; one more worker shows what they cost. */
function growTo(workers: number): Promise<number> {
    copy.configure({ workerNodes: workers });
    return copy.timed(`to ${workers} workers`, ["env", "PULUMI_SKIP_CHECKPOINTS=true", ...copy.up]);
}

function stateBytes(): number {
    return statSync(join(folder, ".state/.pulumi/stacks/pulumi-kubeadm", `${stack}.json`)).size;
}
