import { createReadStream } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import type { Overrides } from "../../../base/overrides";
import { readScript } from "../../../components/machine/script";
import { versionsOf } from "../../../config/software";
import { ensureDocker } from "../../setup/docker";
import { prepareMachines } from "../../setup/platform";
import { chooseSource } from "../../setup/source";
import { cacheFolder } from "../../stack/files";
import { summarizeCluster } from "../../stack/openCluster";
import type { Snapshots } from "./snapshots";

/** Test-restores a snapshot by running drill.sh in a Docker container. Returns the container's exit code. */
export async function runDrill(
    { stack, cluster }: Snapshots,
    file: string,
    kubectl: readonly string[],
): Promise<number> {
    const summary = summarizeCluster(stack, cluster);
    const source = await chooseSource(summary);
    await ensureDocker();
    // An offline build has only the usual etcd, which reads the snapshots of every patch release.
    const software = source.mode === "offline" ? {} : (cluster.facts.software ?? {});
    await prepareMachines(source, [summary.kubernetesVersion], undefined, software);
    const args = drillArguments(summary.kubernetesVersion, cluster.facts.serviceSubnet ?? "", kubectl, software);
    const { exitCode } = await execa("docker", args, {
        input: createReadStream(file),
        stdout: "inherit",
        stderr: "inherit",
        reject: false,
    });
    return exitCode ?? 1;
}

/**
 * The `docker` arguments for a test restore. The container has no network and no privileges, and its output is not
 * logged.
 */
export function drillArguments(
    version: string,
    serviceSubnet: string,
    kubectl: readonly string[],
    software?: Overrides,
): string[] {
    const variables = {
        KUBERNETES_VERSION: version,
        SERVICE_SUBNET: serviceSubnet,
        ETCD_RELEASE: versionsOf({ kubernetesVersion: version, etcd: "external", software }).etcd,
    };
    return [
        ...["run", "--rm", "--interactive", "--network", "none", "--cap-drop", "ALL"],
        ...["--security-opt", "no-new-privileges", "--log-driver", "none", "--user", String(process.getuid?.() ?? 0)],
        ...["--volume", `${join(cacheFolder(), "mirror")}:/opt/mirror:ro`],
        ...Object.entries(variables).flatMap(([name, value]) => ["--env", `${name}=${value}`]),
        ...["--entrypoint", "bash", "pulumi-kubeadm/machine:bookworm"],
        ...["-c", readScript("cli/commands/backup/drill.sh"), "drill", ...kubectl],
    ];
}
