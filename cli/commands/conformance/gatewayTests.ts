import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { messageOf } from "../../../config/values/readers";
import { gatewayClass, type GatewayCluster } from "./gatewayCluster";

export interface GatewayRun {
    /** The folder that contains the gateway-conformance binary. */
    readonly programs: string;
    readonly log: string;
    /** The registry from which nodes pull the echo server image; undefined to use the upstream image. */
    readonly registry: string | undefined;
    readonly only: string | undefined;
    readonly print: (line: string) => void;
}

/** Runs the tests, prints their results, cleans up, and returns the exit code. Throws if no test ran. */
export async function runGatewayTests(cluster: GatewayCluster, run: GatewayRun): Promise<number> {
    const { registry, only } = run;
    const flags = [
        ...cluster.connection,
        ...["--test.v", "--test.timeout=3h", `--gateway-class=${gatewayClass}`],
        // Allow a CRD version mismatch, because the user may have installed newer Gateway API CRDs.
        ...["--allow-crds-mismatch", "--cleanup-base-resources=false"],
        `--coredns-image=${await cluster.corednsImage()}`,
        ...(registry === undefined ? [] : [`--echo-image=${registry}/echo-basic:built`]),
        ...(only === undefined ? [] : [`--test.run=Gateway/(?i)${only.replace(/\W/g, "\\$&")}`]),
    ];
    // Clean up first, because an earlier run that was killed may have left test objects behind.
    await cluster.cleanUp();
    try {
        return report(run, await runProgram(run, flags));
    } finally {
        run.print("deleting the suite's namespaces");
        await cluster.cleanUp().catch((error: unknown) => {
            run.print(`warning: ${messageOf(error)}`);
        });
    }
}

/**
 * Runs the test binary and returns whether it passed. SIGINT and SIGTERM stop the binary but not the CLI, so that the
 * CLI can still clean up.
 */
async function runProgram({ programs, log }: GatewayRun, flags: readonly string[]): Promise<boolean> {
    const output = openSync(log, "w", 0o600);
    const child = spawn(join(programs, "gateway-conformance"), flags, { stdio: ["ignore", output, output] });
    const stop = (): void => void child.kill();
    process.on("SIGINT", stop).on("SIGTERM", stop);
    try {
        await once(child, "close");
        return child.exitCode === 0;
    } finally {
        process.off("SIGINT", stop).off("SIGTERM", stop);
        closeSync(output);
    }
}

function report({ log, only, print }: GatewayRun, succeeded: boolean): number {
    const results = [...readFileSync(log, "utf8").matchAll(/^ +--- (PASS|FAIL): Gateway\/([^/\s]+) \(/gm)];
    const failed = results.flatMap(([, result, name = ""]) => (result === "FAIL" ? [name] : []));
    if (results.length === 0) {
        throw new Error(
            succeeded && only !== undefined
                ? `--only is "${only}", which matches no core test; give part of a name, such as HTTPRouteMatching`
                : `the suite reported no results; for the cause, see the last lines of ${log}`,
        );
    }
    for (const name of failed) {
        print(`failed: ${name}`);
    }
    print(`${results.length - failed.length} passed, ${failed.length} failed`);
    if (!succeeded && failed.length === 0) {
        print(`the suite failed during setup or cleanup; see ${log}`);
    }
    return succeeded && failed.length === 0 ? 0 : 1;
}
