import { Command, Option } from "commander";
import { execa } from "execa";
import { didYouMean } from "../../base/names";
import { isOnPath } from "../../cli/stack/pulumiHome";
import { reducedCoverage } from "./coverage";
import { removeLeftovers } from "./leftovers";
import { carryOver, pendingScenarios, readResults, recordFile, saveResults, stateOf } from "./record";
import { missingPrograms } from "./requirements";
import { runPending } from "./runPending";
import { readScenarios, type Scenario } from "./scenarios";

interface Options {
    readonly list?: true;
    readonly unaffected?: string;
    readonly online?: true;
    readonly offline?: true;
}

const program: Command = new Command("npm run test:day2 --")
    .description(`Runs the e2e scenarios that the current code has not passed yet. Saves results in ${recordFile}.`)
    .argument("[names...]", "only these scenarios")
    .requiredOption("--all", "run every e2e scenario, except those that the current code has already passed")
    .option("--list", "print the last result of each scenario, and run nothing")
    .addOption(
        new Option(
            "--unaffected <reason>",
            "run nothing, and keep earlier passes valid; <reason> says why your change cannot affect them",
        ).conflicts("list"),
    )
    .option("--online", "download Pulumi and Kubernetes")
    .option("--offline", "build Pulumi and Kubernetes from source")
    .action(main);

async function main(names: readonly string[], options: Options): Promise<void> {
    if (options.unaffected !== undefined) {
        if (!options.unaffected.trim().includes(" ")) {
            program.error(`--unaffected: "${options.unaffected}" is too short; say why no rerun is needed`);
        }
        saveResults(carryOver(select(names), readResults(), options.unaffected));
    } else if (!options.list) {
        requirePrograms(pendingScenarios(select(names), readResults()).map(({ name }) => name));
        await runPending(select(names), { run: (group) => run(group, options), results: readResults });
    }
    report(select(names));
}

function select(names: readonly string[]): Scenario[] {
    const all = readScenarios().map((scenario) => ({ ...scenario, ...reducedCoverage(process.env) }));
    const known = all.map(({ name }) => name);
    const find = (name: string): Scenario =>
        all[known.indexOf(name)] ?? program.error(`unknown scenario ${name}; ${didYouMean(name, known, "see --list")}`);
    return names.length === 0 ? all : [...new Set(names)].map(find);
}

function requirePrograms(names: readonly string[]): void {
    const missing = missingPrograms(names, isOnPath);
    if (missing.length > 0) {
        program.error(
            ["install these programs first, or name only scenarios that need none:", ...missing].join("\n  "),
        );
    }
}

async function run(names: readonly string[], options: Options): Promise<void> {
    await removeLeftovers();
    console.log(`== ${names.join(", ")}`);
    const flags = (["online", "offline"] as const).flatMap((flag) => (options[flag] ? `--${flag}` : []));
    const env = { MOCHA_OPTIONS: "--bail --exit --reporter ./scripts/scenarios/reporter.ts" };
    await execa("scripts/test-day2.sh", [...names, ...flags], { env, stdio: "inherit", reject: false });
}

function report(scenarios: readonly Scenario[]): void {
    const results = readResults();
    for (const scenario of scenarios) {
        const last = results[scenario.name];
        const details = last ? `${last.date}  ${last.commit}  ${last.tests} tests, ${last.minutes} min` : "";
        console.log(`${scenario.name.padEnd(22)}${stateOf(scenario, results).padEnd(12)}${details}`.trimEnd());
    }
    const pending = pendingScenarios(scenarios, results).length;
    console.log(`${pending} of ${scenarios.length} scenarios are pending`);
    process.exitCode = pending === 0 ? 0 : 1;
}

void program.parseAsync();
