import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { cacheFolder, variable } from "../stack/files";
import { capture } from "../stack/process";
import type { StackSummary } from "../stack/summary";
import { say } from "./progress";
import { pulumiChecksums } from "./pulumiCli";
import { isLinux, needsLocalMachines, requireLinux } from "./system";

/** "online" downloads official releases. "offline" builds them from source code fetched from package registries. */
export type SourceMode = "online" | "offline";

/** Whether Pulumi and Kubernetes are downloaded or built from source, and why. */
export interface Source {
    readonly mode: SourceMode;
    readonly reason: string;
}

/**
 * Chooses whether to download Pulumi and Kubernetes (online) or to build them from source (offline). `asked` is the
 * value of the --online or --offline flag.
 */
export async function chooseSource(summary: StackSummary, asked?: SourceMode): Promise<Source> {
    const { mirror } = summary;
    // A file:// mirror is a directory on the cluster's machines. This computer can read it only if those machines are
    // local containers.
    const usesMirror = mirror !== "" && (!mirror.startsWith("file://") || needsLocalMachines(summary));
    if (usesMirror) {
        process.env["BASE_URL"] = mirror;
    }
    // A configured mirror serves the official releases, so it implies "online".
    const requested = asked ?? variable("PULUMI_KUBEADM_SOURCE") ?? (usesMirror ? "online" : undefined);
    const source = requested === undefined ? await detectSource() : requestedSource(requested);
    // Pass the choice on to child processes.
    process.env["PULUMI_KUBEADM_SOURCE"] = source.mode;
    process.env["PULUMI_KUBEADM_CACHE"] = cacheFolder();
    return source;
}

/** Prints whether Pulumi and Kubernetes are downloaded or built from source, and why. */
export function announceSource({ mode, reason }: Source, summary: StackSummary): void {
    const software = needsLocalMachines(summary) ? "Pulumi and Kubernetes are" : "Pulumi is";
    const origin = mode === "online" ? `official ${software} downloaded` : `${software} built from source`;
    say(`${mode}, ${reason}: ${origin}`);
}

function requestedSource(mode: string): Source {
    if (mode !== "online" && mode !== "offline") {
        throw new Error(`PULUMI_KUBEADM_SOURCE is ${JSON.stringify(mode)}; it must be online or offline`);
    }
    if (mode === "offline") {
        requireLinux("an offline build", "use --online");
    }
    return { mode, reason: "as requested" };
}

/** Chooses "online" if the Pulumi and Kubernetes download sites respond, and "offline" otherwise. */
async function detectSource(): Promise<Source> {
    if (!isLinux()) {
        return { mode: "online", reason: "since offline builds require Linux" };
    }
    const flags = ["--fail", "--silent", "--show-error", "--location", "--max-time", "5"];
    // If a download site is unreachable, the fallback is a slow build from source. Retry unless that build is cached.
    const retries = ["--retry", hasOfflineBuild() ? "0" : "2"];
    for (const path of [pulumiChecksums, "dl.k8s.io/release/stable.txt"]) {
        const url = new URL(`https://${path}`);
        const { exitCode, stderr } = await capture("curl", [...flags, ...retries, "--output", "/dev/null", url.href]);
        if (exitCode !== 0) {
            const error = stderr.trim().split("\n").at(-1) ?? "";
            return { mode: "offline", reason: `${url.origin} is unreachable (${error})` };
        }
    }
    return { mode: "online", reason: "get.pulumi.com and dl.k8s.io are reachable" };
}

function hasOfflineBuild(): boolean {
    const builds = join(cacheFolder(), "offline", "toolchain");
    return existsSync(builds) && readdirSync(builds).some((key) => existsSync(join(builds, key, "bin", "pulumi")));
}
