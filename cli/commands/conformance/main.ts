import { createHash } from "node:crypto";
import { mkdirSync, rmSync } from "node:fs";
import { join } from "node:path";
import { conformanceSuite } from "../../setup/conformanceSuite";
import { chooseSource } from "../../setup/source";
import type { SourceOptions } from "../../setup/sourceOptions";
import type { Cluster } from "../../stack/cluster";
import { displayPath, resultsFolder } from "../../stack/clusterFiles";
import { nodesOf } from "../../stack/described";
import { redirectKubectlCache } from "../../stack/kubectl";
import { openWithInventory, summarizeCluster } from "../../stack/openCluster";
import type { Stack } from "../../stack/stack";
import { withTunnel } from "../../stack/tunnel";
import { runParts } from "./parts";
import { refusalOf, type Request } from "./refusal";
import { summaryOf } from "./report";
import type { Result } from "./specs";
import { serveStandIns } from "./standIns";
import { Suite, type SuiteArgs } from "./suite";

interface Options extends Request, SourceOptions {
    readonly anew: boolean;
}

/** Runs the suite, prints a summary, and returns the exit code. */
export async function runConformance(stack: Stack, options: Options): Promise<number> {
    redirectKubectlCache();
    const opened = await openWithInventory(stack);
    const { cluster, described, keyFolder } = opened;
    const refusal = refusalOf(options, described);
    if (refusal !== undefined) {
        throw new Error(refusal);
    }
    const nodes = nodesOf(described);
    const version = nodes[0]?.version ?? "";
    return withTunnel(opened, async ({ server, problem }) => {
        if (problem !== undefined) {
            throw new Error(problem);
        }
        const source = await chooseSource(summarizeCluster(stack, cluster), options.source);
        const programs = await conformanceSuite(source, version);
        const folder = runFolder(stack, cluster, version, options.anew || options.whole);
        const finished = new AbortController();
        try {
            const variables = await serveStandIns({ programs, folder }, nodes, finished.signal);
            const kubeconfig = join(keyFolder, "kubeconfig");
            return await runSuite(stack, { programs, folder, variables, kubeconfig, server }, options);
        } finally {
            finished.abort();
        }
    });
}

async function runSuite(stack: Stack, args: SuiteArgs, values: Request): Promise<number> {
    const { folder } = args;
    const suite = new Suite(args);
    const specs = chosen(await suite.list(), values.only);
    console.log(`${specs.length} specs; e2e.log and junit_01.xml are written to ${displayPath(stack, folder)}`);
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

/**
 * Creates the results folder, which is specific to one Kubernetes version and one cluster. Its name includes a hash of
 * the kubeconfig, so that a recreated cluster does not inherit the old results.
 */
function runFolder(stack: Stack, cluster: Cluster, version: string, anew: boolean): string {
    const digest = createHash("sha256").update(cluster.kubeconfig).digest("hex").slice(0, 8);
    const folder = join(resultsFolder(stack, cluster), "conformance", `v${version}-${digest}`);
    if (anew) {
        rmSync(folder, { recursive: true, force: true });
    }
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return folder;
}

function chosen(all: readonly Result[], only = ""): Result[] {
    const specs = all.filter(({ name }) => name.toLowerCase().includes(only.toLowerCase()));
    if (specs.length === 0) {
        throw new Error(`--only is "${only}", which matches no spec's name; give part of a name, such as sig-network`);
    }
    return specs;
}

/** Turns Ctrl-C into an AbortSignal instead of exiting, so that Ginkgo has time to clean up and report its results. */
function interruption(): AbortSignal {
    const controller = new AbortController();
    process.on("SIGINT", () => {
        controller.abort();
    });
    return controller.signal;
}
