import { Command, Option } from "commander";
import { execa } from "execa";
import { didYouMean } from "../../base/names";
import { isOnPath } from "../../cli/stack/pulumiHome";
import { reducedCoverage } from "./coverage";
import { expand, groups, scenarioNames, type Sequence, sequencesOf } from "./groups";
import { removeLeftovers } from "./leftovers";
import { pendingGroups, pendingScenarios, readResults, recordFile } from "./record";
import { reportOf } from "./report";
import { missingPrograms } from "./requirements";
import { runPending } from "./runPending";
import { readScenarios, type Scenario } from "./scenarios";

interface Options {
    readonly all?: true;
    readonly list?: true;
    readonly unaffected?: string | true;
    readonly online?: true;
    readonly offline?: true;
}

const program: Command = new Command("npm run test:day2 --")
    .description("Runs e2e scenarios on real clusters.")
    .argument("[names...]", "groups or scenarios; by default lifeCycle, or every group with --all and --list")
    .option("--all", `skip the scenarios that have passed on this source, and save results in ${recordFile}`)
    .option("--list", "print the groups and their last results, and run nothing")
    .addOption(new Option("--unaffected [reason]").hideHelp())
    .option("--online", "download Pulumi and Kubernetes")
    .option("--offline", "build Pulumi and Kubernetes from source")
    .action(main);

async function main(names: readonly string[], options: Options): Promise<void> {
    if (options.unaffected !== undefined) {
        refuse("--unaffected was removed: only a release needs a current record; before one, run --all");
    }
    requireKnown(names, scenarioNames());
    if (options.all || options.list) {
        await updateRecord(names, options);
    } else {
        await runOnce(expand(names.length === 0 ? ["lifeCycle"] : names), options);
    }
}

/** Runs the scenarios whatever the record says, and leaves it unchanged. */
async function runOnce(names: readonly string[], options: Options): Promise<void> {
    requirePrograms(names);
    for (const sequence of sequencesOf(names)) {
        if (!(await passes(sequence, options))) {
            process.exitCode = 1;
        }
    }
}

async function updateRecord(names: readonly string[], options: Options): Promise<void> {
    if (!options.list) {
        requirePrograms(pendingScenarios(select(names), readResults()).map(({ name }) => name));
        const env = { MOCHA_OPTIONS: "--bail --exit --reporter ./scripts/scenarios/reporter.ts" };
        const run = (sequence: Sequence) => removeLeftovers().then(() => passes(sequence, options, env));
        await runPending(select(names), { run, results: readResults });
    }
    const [scenarios, results] = [select(names), readResults()];
    console.log(reportOf(scenarios, results).join("\n"));
    process.exitCode = pendingGroups(scenarios, results).length === 0 ? 0 : 1;
}

function select(names: readonly string[]): Scenario[] {
    const all = readScenarios().map((scenario) => ({ ...scenario, ...reducedCoverage(process.env) }));
    requireKnown(
        names,
        all.map(({ name }) => name),
    );
    return names.length === 0 ? all : all.filter(({ name }) => expand(names).includes(name));
}

function requireKnown(names: readonly string[], scenarios: readonly string[]): void {
    const known = [...Object.keys(groups), ...scenarios];
    const unknown = names.find((name) => !known.includes(name));
    if (unknown !== undefined) {
        refuse(`unknown scenario or group ${unknown}; ${didYouMean(unknown, known, "see --list")}`);
    }
}

function requirePrograms(names: readonly string[]): void {
    const missing = missingPrograms(names, isOnPath);
    if (missing.length > 0) {
        program.error(
            ["install these programs first, or name only scenarios that need none:", ...missing].join("\n  "),
        );
    }
}

function refuse(message: string): never {
    program.error(message, { exitCode: 2 });
}

async function passes(sequence: Sequence, options: Options, env: NodeJS.ProcessEnv = {}): Promise<boolean> {
    console.log(`== ${sequence.join(", ")}`);
    const flags = (["online", "offline"] as const).flatMap((flag) => (options[flag] ? `--${flag}` : []));
    const args = [...sequence, ...flags];
    const { failed } = await execa("scripts/scenarios/run-sequence.sh", args, { env, stdio: "inherit", reject: false });
    return !failed;
}

void program.parseAsync();
