import { execFileSync } from "node:child_process";
import { mkdtempSync } from "node:fs";
import { join } from "node:path";
import { software } from "../../base/software";
import { SimulatedStack } from "./simulated/stack";
import { readSizesFlags } from "./sizesFlags";
import { type Report, SizesTable } from "./sizesTable";
import { median } from "./summary";

/** Above this size, the baseline is only timed without changes: writing state format 2 would take hours. */
const largestFullComparison = 30;

const [scratch = "", ...args] = process.argv.slice(2);

main().catch((error: unknown) => {
    console.error(error instanceof Error ? error.message : error);
    process.exitCode = 1;
});

async function main(): Promise<void> {
    const { sizes, rounds, upgradeFrom, program, compare } = readSizesFlags(args);
    const programs = [
        ...(compare === undefined ? [] : [{ name: compare, folder: copyOf(compare), isBaseline: true }]),
        { name: program ?? "working tree", folder: copyOf(program), isBaseline: false },
    ];
    const table = new SizesTable(console.log);
    for (const { name, folder } of programs) {
        await SimulatedStack.use(folder, (stack) => measurePreview(stack, table.reporter(2, name)));
    }
    for (const workers of sizes) {
        for (const { name, folder, isBaseline } of programs) {
            const report = table.reporter(workers, name);
            const config = { workerNodes: workers, kubernetesVersion: upgradeFrom };
            await SimulatedStack.use(folder, async (stack) => {
                if (isBaseline && workers > largestFullComparison) {
                    await stack.upWithoutCheckpoints(config);
                    await measureNoChange(stack, rounds, report);
                    return;
                }
                await measureUp(stack, "first `up`", config, report);
                await measureNoChange(stack, rounds, report);
                await measureUp(stack, "upgrade", { kubernetesVersion: software.kubernetes }, report);
                await measureNewWorker(stack, workers + 1, report);
            });
        }
    }
}

function copyOf(commit = ""): string {
    const folder = mkdtempSync(join(scratch, "program-"));
    execFileSync(join(__dirname, "copy-program.sh"), [folder, commit], { stdio: "pipe" });
    return folder;
}

async function measurePreview(stack: SimulatedStack, report: Report): Promise<void> {
    await stack.upWithoutCheckpoints({ workerNodes: 2 });
    for (const flags of [["--diff"], ["--diff", "--suppress-outputs"]]) {
        const text = await stack.preview({ apiServerExtraArgs: { "max-requests-inflight": "500" } }, flags);
        report(`\`preview ${flags.join(" ")}\` of one flag`, text.trimEnd().split("\n").length, "lines");
    }
}

async function measureUp(
    stack: SimulatedStack,
    what: string,
    config: Readonly<Record<string, unknown>>,
    report: Report,
): Promise<void> {
    const { writes, bytes, peakConnections, contacted, seconds } = await stack.up(config);
    if (contacted === 0) {
        throw new Error(`${what} contacted no machine, so there is nothing to measure: ${JSON.stringify(config)}`);
    }
    report(`${what}: state writes`, writes);
    report(`${what}: state written`, bytes / 1e6, "MB");
    report(`${what}: machines contacted`, contacted);
    report(`${what}: peak of SSH connections to one machine`, peakConnections);
    report(`${what}: time`, seconds, "s");
}

async function measureNoChange(stack: SimulatedStack, rounds: number, report: Report): Promise<void> {
    report("state", stack.state().bytes / 1e6, "MB");
    const times: number[] = [];
    while (times.length < rounds) {
        times.push((await stack.up({}, ["--expect-no-changes"])).seconds);
    }
    report(`\`up\` without changes: median of ${rounds}`, median(times), "s");
}

async function measureNewWorker(stack: SimulatedStack, workerNodes: number, report: Report): Promise<void> {
    const before = stack.state();
    await measureUp(stack, "one more worker", { workerNodes }, report);
    const after = stack.state();
    report("one more worker: resources", after.resources - before.resources);
    report("one more worker: state", (after.bytes - before.bytes) / 1000, "kB");
}
