/* The stacks of `npm run app` in the user's backend. They are removed with the cluster that held their resources. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { readIfPresent, replaceFile, variable } from "./files";
import { capture } from "./process";
import { projectSetting, type Stack } from "./stack";

/** The folder of each stack's project, by the stack's full name. */
type Projects = Readonly<Record<string, string>>;

export function recordExampleStack(cluster: Stack, { qualifiedName, project }: Stack): void {
    replaceFile(listFile(cluster), JSON.stringify({ ...readList(cluster), [qualifiedName]: project }));
}

export async function removeExampleStacks(cluster: Stack): Promise<void> {
    for (const [name, project] of Object.entries(readList(cluster))) {
        const args = ["--cwd", project, "stack", "rm", "--yes", "--force", name];
        const { exitCode, stderr } = await capture("pulumi", args, { env: sharedBackend(cluster) });
        if (exitCode !== 0 && !stderr.includes("no stack named")) {
            console.error(`warning: the example app's stack ${name} was not removed: ${stderr.trim()}`);
        }
    }
    rmSync(listFile(cluster), { force: true });
}

/** The environment in which another project uses the cluster's backend, even if only its Pulumi.yaml names that. */
export function sharedBackend(cluster: Stack): Record<string, string> {
    const url = variable("PULUMI_BACKEND_URL") ?? projectSetting(cluster, "backend", "url");
    return url === undefined
        ? {}
        : { PULUMI_BACKEND_URL: url.replace(/^file:\/\/(?![/~])/, () => `file://${cluster.project}/`) };
}

function readList(cluster: Stack): Projects {
    return JSON.parse(readIfPresent(listFile(cluster)) || "{}") as Projects;
}

function listFile({ folder }: Stack): string {
    return join(folder, "example-stacks.json");
}
