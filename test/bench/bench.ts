import { writeFileSync } from "node:fs";
import { cpus, totalmem } from "node:os";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { software } from "../../base/software";
import { changeFlag, replaceFirst, upgrade } from "./changes";
import { type Command, Copy, show } from "./commands";
import { type Change, median, summary } from "./summary";

/** Seconds that each command took. */
interface Results {
    readonly plain: readonly number[];
    readonly pulumi: readonly number[];
    readonly secondUp: number;
    readonly preview: number;
    readonly addWorker: number;
    readonly changes: readonly Change[];
    readonly destroy: number;
}

interface Flags {
    readonly rounds: number;
    readonly upgradeFrom: string | undefined;
    readonly workers: number | undefined;
    readonly only: string | undefined;
}

const bench = __dirname;
const plain = join(bench, "plain.sh");
const project = join(bench, "..", "..");
const [folder = "", stack = "", ...flags] = process.argv.slice(2);
const copy = new Copy(folder, stack);
const destroy: Command = [copy.pulumi, "destroy", "--yes", "--skip-preview"];
const inOneCluster = { flag: changeFlag, replace: replaceFirst };

void main();

async function main(): Promise<void> {
    const { rounds, upgradeFrom, workers, only } = readFlags();
    if (workers === undefined) {
        report(await measure(rounds, upgradeFrom));
    } else if (upgradeFrom === undefined) {
        console.log(summary(await flagsAndMachines(rounds, workers, only)));
    } else {
        console.log(summary(await upgrades(rounds, workers, upgradeFrom)));
    }
}

function readFlags(): Flags {
    const options = {
        rounds: { type: "string", default: "2" },
        "upgrade-from": { type: "string" },
        "changes-with-workers": { type: "string" },
        only: { type: "string" },
    } as const;
    const { values } = parseArgs({ args: flags, options, strict: false });
    const { rounds, "upgrade-from": from, "changes-with-workers": workers } = values;
    if (!/^[1-9]\d?$/.test(String(rounds))) {
        throw new Error(`--rounds is ${String(rounds)}; it must be a number from 1 to 99`);
    }
    if (workers !== undefined && !/^\d$/.test(String(workers))) {
        throw new Error(`--changes-with-workers is ${String(workers)}; it must be a number from 0 to 9`);
    }
    const only = values.only?.toString();
    if (only !== undefined && !Object.hasOwn(inOneCluster, only)) {
        throw new Error(`--only is ${only}; it must be ${Object.keys(inOneCluster).join(" or ")}`);
    }
    const upgradeFrom = typeof from === "string" ? from : undefined;
    if (only !== undefined && (workers === undefined || upgradeFrom !== undefined)) {
        throw new Error(`--only is ${only}; it needs --changes-with-workers, and does not go with --upgrade-from`);
    }
    return { rounds: Number(rounds), upgradeFrom, workers: workers === undefined ? undefined : Number(workers), only };
}

async function measure(rounds: number, upgradeFrom: string | undefined): Promise<Results> {
    const plainTimes: number[] = [];
    const pulumiTimes: number[] = [];
    for (let round = 1; round <= rounds; round++) {
        if (round > 1) {
            await copy.timed("destroy", destroy);
        }
        plainTimes.push(await copy.timed(`round ${round}: plain script`, [plain, "create", software.kubernetes]));
        await copy.run([plain, "delete"]);
        pulumiTimes.push(await copy.timed(`round ${round}: pulumi up`, copy.up, untilReady(2)));
    }
    const secondUp = await copy.timed("second up, nothing to change", copy.up);
    const preview = await copy.timed("preview, nothing to change", [copy.pulumi, "preview"]);
    copy.configure({ workerNodes: 3 });
    const addWorker = await copy.timed("one more worker", copy.up, untilReady(3));
    const changes = [await changeFlag(copy, 1), await replaceFirst(copy)];
    const destroyed = await copy.timed("destroy", destroy);
    changes.push(...(upgradeFrom === undefined ? [] : await upgrades(1, 2, upgradeFrom)));
    return { plain: plainTimes, pulumi: pulumiTimes, secondUp, preview, addWorker, changes, destroy: destroyed };
}

/** Changes a flag and replaces a machine in each round, all in one cluster. */
async function flagsAndMachines(rounds: number, workers: number, only: string | undefined): Promise<Change[]> {
    const kinds = Object.entries(inOneCluster).filter(([name]) => only === undefined || name === only);
    const changes: Change[] = [];
    copy.configure({ workerNodes: workers });
    await copy.timed("pulumi up", copy.up, untilReady(workers));
    for (let round = 1; round <= rounds; round++) {
        for (const [, change] of kinds) {
            changes.push(await change(copy, round));
        }
    }
    return changes;
}

/** Creates and upgrades a cluster in each round. */
async function upgrades(rounds: number, workers: number, from: string): Promise<Change[]> {
    const changes: Change[] = [];
    for (let round = 1; round <= rounds; round++) {
        copy.configure({ kubernetesVersion: from, workerNodes: workers, replace: undefined });
        await copy.timed(`pulumi up with ${from}`, copy.up, untilReady(workers));
        changes.push(await upgrade(copy, from));
        await copy.run(destroy);
    }
    return changes;
}

function untilReady(workers: number): Command {
    const nodes = [...numbered("control-plane", 3), ...numbered("worker", workers)];
    return [join(bench, "wait-for-cluster.sh"), "pulumi-kubeadm-bench", ...nodes];
}

function numbered(role: string, count: number): string[] {
    return Array.from({ length: count }, (_, index) => `${role}-${index + 1}`);
}

function report(results: Results): void {
    const ratio = median(results.pulumi) / median(results.plain);
    const rows: [string, readonly number[]][] = [
        ["3+2 nodes Ready, DNS answers: plain script", results.plain],
        ["3+2 nodes Ready, DNS answers: `pulumi up`", results.pulumi],
        ["second `up`, nothing to change", [results.secondUp]],
        ["`preview`, nothing to change", [results.preview]],
        ["one more worker, Ready, DNS answers", [results.addWorker]],
        ["`destroy`", [results.destroy]],
    ];
    console.log("| what | median | runs |\n|---|---|---|");
    for (const [what, times] of rows) {
        console.log(`| ${what} | ${show(median(times))} | ${times.map(show).join(", ")} |`);
    }
    console.log(`\n${summary(results.changes)}`);
    console.log(`\n\`pulumi up\` takes ${ratio.toFixed(2)} × the time of the plain script.`);

    const computer = { cpus: cpus().length, model: cpus()[0]?.model, memoryGiB: Math.round(totalmem() / 2 ** 30) };
    const content = { date: new Date().toISOString(), computer, ratio, seconds: results };
    writeFileSync(join(project, "bench.json"), `${JSON.stringify(content, undefined, 2)}\n`);
}
