import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, existsSync, openSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { focusOf, type Result, resultsIn } from "./specs";

export interface SuiteArgs {
    /** Folder with e2e.test, ginkgo and kubectl. */
    readonly programs: string;
    /** Folder for logs and reports. */
    readonly folder: string;
    /** Additional environment variables. */
    readonly variables: Readonly<Record<string, string>>;
    readonly kubeconfig: string;
    /** The API server's URL; undefined to use the one in the kubeconfig. */
    readonly server: string | undefined;
}

const conformance = String.raw`--focus=\[Conformance\]`;

/** Kubernetes' e2e.test, run by Ginkgo on this computer. */
export class Suite {
    constructor(private readonly args: SuiteArgs) {}

    /** Lists all conformance specs, without contacting the cluster. */
    list(): Promise<Result[]> {
        rmSync(join(this.args.folder, "list.log"), { force: true });
        return this.ginkgo("list.log", [conformance, "--dry-run"]);
    }

    /** Runs the specs. `parallel` limits how many run at once. If any spec is serial, the limit is 1. */
    run(specs: readonly Result[], parallel: number): Promise<Result[]> {
        const procs = specs.some(({ isSerial }) => isSerial) ? 1 : Math.min(parallel, specs.length);
        return this.ginkgo("e2e.log", [`--procs=${procs}`, ...specs.map((spec) => `--focus=${focusOf(spec)}`)]);
    }

    /** Runs all specs serially in a single e2e.test run, which also writes the JUnit report junit_01.xml. */
    runWhole(): Promise<Result[]> {
        return this.ginkgo("e2e.log", [conformance], [`--report-dir=${this.args.folder}`]);
    }

    private async ginkgo(
        logName: string,
        flags: readonly string[],
        suiteFlags: readonly string[] = [],
    ): Promise<Result[]> {
        const { programs, folder, kubeconfig, server } = this.args;
        const report = join(folder, "part.json");
        const args = [
            ...[
                "--timeout=24h",
                "--no-color",
                "--silence-skips",
                "-v",
                `--output-dir=${folder}`,
                "--json-report=part.json",
            ],
            ...[...flags, join(programs, "e2e.test"), "--", "--provider=skeleton", "--disable-log-dump", ...suiteFlags],
            ...[`--kubeconfig=${kubeconfig}`, `--kubectl-path=${join(programs, "kubectl")}`],
            ...(server === undefined ? [] : [`--host=${server}`]),
        ];
        rmSync(report, { force: true });
        const log = openSync(join(folder, logName), "a", 0o600);
        const env = { ...process.env, ...this.args.variables };
        await once(spawn(join(programs, "ginkgo"), args, { env, stdio: ["ignore", log, log] }), "close");
        closeSync(log);
        const results = existsSync(report) ? resultsIn(readFileSync(report, "utf8")) : [];
        rmSync(report, { force: true });
        if (results.length === 0) {
            throw new Error(`no spec finished; for the cause, see the last lines of ${join(folder, logName)}`);
        }
        return results;
    }
}
