import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { software } from "../../base/software";
import { apiAnswers, pointsAtLoopback, serverName } from "./apiServer";
import { usesBuiltInBackend } from "./backend";
import type { Cluster } from "./cluster";
import { writeClusterFiles } from "./clusterFiles";
import { cacheFolder, readIfPresent } from "./files";
import { findCluster } from "./findCluster";
import { readSummary } from "./missingState";
import { isOnPath } from "./pulumiHome";
import type { Stack } from "./stack";
import { type ApiRoute, withTunnel } from "./tunnel";

/**
 * Calls `action` with a kubectl binary and the arguments that connect it to the cluster. `beforePulumi` lets the caller
 * set up Pulumi, and runs only if the credentials must be read from Pulumi.
 */
export async function withKubectl<T>(
    stack: Stack,
    action: (file: string, args: readonly string[]) => Promise<T>,
    beforePulumi?: (stack: Stack) => void,
): Promise<T> {
    redirectKubectlCache();
    if (stack.isProgram && stack.cluster === undefined) {
        const file = join(stack.folder, "kubeconfig");
        const saved = readIfPresent(file);
        if (saved === "" && usesBuiltInBackend(stack)) {
            throw new Error(`stack ${stack.name} has not been deployed from this folder; run npm start`);
        }
        const { platform, kubernetesVersion } = readSummary(stack, "");
        const mayHaveBastion = platform === "aws" || existsSync(join(stack.folder, "proxy-command"));
        const isDirect = async (): Promise<boolean> =>
            !(mayHaveBastion && pointsAtLoopback(saved)) &&
            (!["hosts", "unknown"].includes(platform) || apiAnswers(saved));
        // Use the saved kubeconfig unless it needs an SSH tunnel, because reading the credentials from Pulumi is
        // slower.
        if (saved !== "" && (await isDirect())) {
            return action(findKubectl(kubernetesVersion || versionInLocalState(stack) || software.kubernetes), [
                "--kubeconfig",
                file,
            ]);
        }
    }
    beforePulumi?.(stack);
    const cluster = await findCluster(stack);
    const keyFolder = writeClusterFiles(stack, cluster);
    return withTunnel({ cluster, keyFolder }, (route) => action(...kubectlOver(route, cluster, keyFolder)));
}

/** A kubectl binary, and the arguments that connect it over a route. Throws if the route is broken. */
export function kubectlOver({ server, problem }: ApiRoute, cluster: Cluster, keyFolder: string): [string, string[]] {
    if (problem !== undefined) {
        throw new Error(problem);
    }
    const tunnel =
        server === undefined ? [] : ["--server", server, "--tls-server-name", serverName(cluster.kubeconfig)];
    return [
        findKubectl(cluster.facts.kubernetesVersion ?? software.kubernetes),
        ["--kubeconfig", join(keyFolder, "kubeconfig"), ...tunnel],
    ];
}

/** Keeps the discovery cache of every kubectl that this process starts out of ~/.kube. */
export function redirectKubectlCache(): void {
    process.env["KUBECACHEDIR"] ??= join(cacheFolder(), "kubectl");
}

/** The running Kubernetes version according to `.state/STACK`; empty if the state is elsewhere or unreadable. */
function versionInLocalState(stack: Stack): string {
    try {
        return readSummary(stack).kubernetesVersion;
    } catch {
        // A damaged state must not block access to the cluster.
        return "";
    }
}

/**
 * Finds a kubectl binary. Tries the requested version in the cache, then the newest cached version, then PATH. The
 * cache has only Linux binaries.
 */
export function findKubectl(version: string, system: NodeJS.Platform = process.platform): string {
    const releases = join(cacheFolder(), "mirror", "dl.k8s.io", "release");
    const cached = system === "linux" && existsSync(releases) ? readdirSync(releases) : [];
    const newestFirst = cached.sort((one, other) => other.localeCompare(one, "en", { numeric: true }));
    const found = [...cached.filter((release) => release === `v${version}`), ...newestFirst]
        .map((release) =>
            join(releases, release, "bin", "linux", process.arch === "arm64" ? "arm64" : "amd64", "kubectl"),
        )
        .find((file) => existsSync(file));
    if (found === undefined && !isOnPath("kubectl")) {
        throw new Error(`kubectl is not on PATH; install version ${version}`);
    }
    return found ?? "kubectl";
}
