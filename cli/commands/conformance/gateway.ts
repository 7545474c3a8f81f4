import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { gatewayApiVersion } from "../../../base/addonSoftware";
import { gatewaySuite } from "../../setup/gatewaySuite";
import { chooseSource } from "../../setup/source";
import type { SourceOptions } from "../../setup/sourceOptions";
import { displayPath, resultsFolder } from "../../stack/clusterFiles";
import { nodesOf } from "../../stack/described";
import { findKubectl, redirectKubectlCache } from "../../stack/kubectl";
import { openCluster, summarizeCluster } from "../../stack/openCluster";
import type { Stack } from "../../stack/stack";
import { withTunnel } from "../../stack/tunnel";
import { GatewayCluster } from "./gatewayCluster";
import { runGatewayTests } from "./gatewayTests";
import { serveImages } from "./standIns";

interface Options extends SourceOptions {
    readonly only?: string;
}

/** Runs Gateway API's core HTTP tests, prints a summary, and returns the exit code. */
export async function runGatewayConformance(stack: Stack, { source, only }: Options): Promise<number> {
    redirectKubectlCache();
    const opened = await openCluster(stack);
    const summary = summarizeCluster(stack, opened.cluster);
    return withTunnel(opened, async ({ server, problem }) => {
        if (problem !== undefined) {
            throw new Error(problem);
        }
        const cluster = new GatewayCluster(findKubectl(summary.kubernetesVersion), [
            `--kubeconfig=${join(opened.keyFolder, "kubeconfig")}`,
            ...(server === undefined ? [] : [`--server=${server}`]),
        ]);
        await cluster.check();
        const programs = await gatewaySuite(await chooseSource(summary, source), summary.platform);
        const folder = join(resultsFolder(stack, opened.cluster), "conformance");
        mkdirSync(folder, { recursive: true, mode: 0o700 });
        const log = join(folder, "gateway.log");
        const finished = new AbortController();
        try {
            const registry = await serveImages(programs, nodesOf(opened.described), finished.signal);
            console.log(
                `running the core HTTP tests of Gateway API ${gatewayApiVersion}; log: ${displayPath(stack, log)}`,
            );
            return await runGatewayTests(cluster, { programs, log, registry, only, print: console.log });
        } finally {
            finished.abort();
        }
    });
}
