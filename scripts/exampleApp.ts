/* `npm run app`: deploys examples/app to the cluster of `npm start`, and prints its URL. `npm run app destroy` removes it. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { packageRoot } from "../base/packageRoot";
import { openStack } from "../cli/setup/openStack";
import { runScript } from "../cli/setup/script";
import { usesBuiltInBackend } from "../cli/stack/backend";
import { ReportedError } from "../cli/stack/command";
import { readIfPresent, replaceFile } from "../cli/stack/files";
import { pulumiOutput, runPulumi, setProgramEnvironment } from "../cli/stack/pulumi";
import { locateStack, type Stack } from "../cli/stack/stack";
import { projectName } from "../config/projectName";
import { messageOf } from "../config/values/readers";

const project = join(packageRoot, "examples", "app");

main(process.argv.slice(2).join(" ") || "up").catch((error: unknown) => {
    if (!(error instanceof ReportedError)) {
        console.error(messageOf(error));
    }
    process.exitCode = 1;
});

async function main(action: string): Promise<void> {
    if (action !== "up" && action !== "destroy") {
        throw new Error(
            `${action} is not known; use npm run app, or npm run app destroy. PULUMI_STACK selects the cluster`,
        );
    }
    const cluster = await locateStack({});
    if (!usesBuiltInBackend(cluster)) {
        throw new Error("npm run app creates no stack in your own backend; examples/app/README.md has the commands");
    }
    setProgramEnvironment();
    await openStack(cluster);
    if (action === "up") {
        await requireAddons(cluster);
    }
    await install();
    const name = `${cluster.name}-app`;
    const app: Stack = { ...cluster, name, qualifiedName: name, project, isProgram: false };
    const flags = ["--yes", "--skip-preview", "--suppress-outputs", "--config-file", await selectStack(app)];
    const reference = `cluster=organization/${projectName}/${cluster.name}`;
    await runPulumi(app, [action, ...flags, "--config", reference]);
    if (action === "up") {
        console.log(`Open ${(await pulumiOutput(app, ["stack", "output", "url"])).trim()}`);
    }
}

async function requireAddons(cluster: Stack): Promise<void> {
    const { apps = {} } = JSON.parse(await pulumiOutput(cluster, ["stack", "output", "--json"])) as { apps?: object };
    if (!("httpUrl" in apps && "storageClass" in apps)) {
        throw new Error(
            `the app needs ingress: traefik and storage: local-path; set them in Pulumi.${cluster.name}.yaml, and run npm start`,
        );
    }
}

async function install(): Promise<void> {
    if (!existsSync(join(project, "node_modules", ".package-lock.json"))) {
        await execa("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: project, stdio: "inherit" });
    }
    if (process.env["PULUMI_KUBEADM_SOURCE"] === "offline") {
        await runScript({ path: "offline/build-kubernetes-provider.sh" });
    }
}

/**
 * Creates the app's stack if it is missing, and returns the path of its settings. They belong to the cluster's
 * passphrase, so they are moved to the cluster's folder, which `npm stop` deletes.
 */
async function selectStack(app: Stack): Promise<string> {
    const [created, file] = [join(project, `Pulumi.${app.name}.yaml`), join(app.folder, "app.yaml")];
    rmSync(created, { force: true });
    await pulumiOutput(app, ["stack", "select", "--create"]);
    replaceFile(file, readIfPresent(file) || readIfPresent(created));
    rmSync(created, { force: true });
    return file;
}
