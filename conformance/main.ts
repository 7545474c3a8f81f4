import { spawnSync } from "node:child_process";
import { createHash } from "node:crypto";
import { mkdirSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { parseArgs } from "node:util";
import { commonOptions, readOutputs, runCommand } from "../status/command";
import { describedBy, kubeconfigOf, nodesOf } from "../status/described";
import { runParts } from "./parts";
import { refusalOf, type Request } from "./refusal";
import { summaryOf } from "./report";
import type { Result } from "./specs";
import { serveStandIns } from "./standIns";
import { Suite, type SuiteArgs } from "./suite";

const help = `npm run conformance -- --yes [FLAG]...

Runs Kubernetes' conformance suite on the cluster, in parts. Run again, it goes on with the specs that have not passed.

  --yes                the suite may disturb what runs in the cluster
  --parallel N         specs at a time; 4 by default
  --only TEXT          only the specs with this text in their names
  --anew               forget earlier results
  --whole              all specs in one serial run, as the certification asks; forgets earlier results
  --online, --offline  download the suite, or build it and stand-ins for its images

Exit codes: 0 all specs passed, 1 one failed or has not run, 2 the suite did not run.`;

const project = join(__dirname, "..");
const flag = { type: "boolean", default: false } as const;
const options = {
    ...commonOptions,
    ...{ yes: flag, anew: flag, whole: flag, online: flag, offline: flag },
    parallel: { type: "string", default: "4" },
    only: { type: "string" },
} as const;

async function main([stack = "", ...args]: readonly string[]): Promise<number> {
    const { values } = parseArgs({ args, options });
    if (values.help) {
        console.log(help);
        return 0;
    }
    const outputs = await readOutputs();
    const described = describedBy(outputs);
    const refusal = values["cut-off"] ? "there is no way to the API server" : refusalOf(values, described);
    if (refusal !== undefined) {
        throw new Error(refusal);
    }
    const nodes = nodesOf(described);
    const version = nodes[0]?.version ?? "";
    const programs = programsOf(version, args);
    const state = join(project, ".state", stack);
    const folder = resultsFolder(state, version, kubeconfigOf(outputs), values.anew || values.whole);
    const ended = new AbortController();
    try {
        const variables = await serveStandIns({ programs, folder }, nodes, ended.signal);
        const kubeconfig = join(state, "kubeconfig");
        return await runSuite({ programs, folder, variables, kubeconfig, server: values.server }, values);
    } finally {
        ended.abort();
    }
}

async function runSuite(args: SuiteArgs, values: Request): Promise<number> {
    const { folder } = args;
    const suite = new Suite(args);
    const specs = chosen(await suite.list(), values.only);
    console.log(`${specs.length} specs; e2e.log and junit_01.xml are written to ${relative(project, folder)}`);
    const signal = interruption();
    const run = (part: readonly Result[], title: string): Promise<Result[]> => {
        console.log(`${title}: ${part.length} specs`);
        return suite.run(part, Number(values.parallel));
    };
    const results = await (values.whole ? suite.runWhole() : runParts({ folder, specs, run, signal }));
    const { text, isPassed } = summaryOf(specs, results);
    console.log(text);
    return isPassed ? 0 : 1;
}

function programsOf(version: string, args: readonly string[]): string {
    const { status, stdout } = spawnSync(join(project, "scripts", "conformance-suite.sh"), [version, ...args], {
        encoding: "utf8",
        stdio: ["ignore", "pipe", "inherit"],
    });
    if (status !== 0) {
        throw new Error(`there is no suite for Kubernetes ${version}; see above`);
    }
    return stdout.trim();
}

/** Results hold for one cluster, which has a kubeconfig of its own, and one version. */
function resultsFolder(state: string, version: string, kubeconfig: string, anew: boolean): string {
    const cluster = createHash("sha256").update(kubeconfig).digest("hex").slice(0, 8);
    const folder = join(state, "conformance", `v${version}-${cluster}`);
    if (anew) {
        rmSync(folder, { recursive: true, force: true });
    }
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return folder;
}

function chosen(all: readonly Result[], only = ""): Result[] {
    const specs = all.filter(({ name }) => name.toLowerCase().includes(only.toLowerCase()));
    if (specs.length === 0) {
        throw new Error(`--only is "${only}", which is in no spec's name; it takes a part of one, such as sig-network`);
    }
    return specs;
}

/** Ginkgo gets Ctrl-C too: it cleans up after the specs that run, and reports those that have ended. */
function interruption(): AbortSignal {
    const controller = new AbortController();
    process.on("SIGINT", () => {
        controller.abort();
    });
    return controller.signal;
}

runCommand(main);
