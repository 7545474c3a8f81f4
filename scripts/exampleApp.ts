/* `npm run app`: deploys examples/app to the cluster of `npm start`, and prints its URL. `npm run app destroy` removes it. */
import { existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { execa } from "execa";
import { packageRoot } from "../base/packageRoot";
import { openStack } from "../cli/setup/openStack";
import { runScript } from "../cli/setup/script";
import { isSelfManaged, userBackend, usesBuiltInBackend } from "../cli/stack/backend";
import { ReportedError } from "../cli/stack/command";
import { recordExampleStack, sharedBackend } from "../cli/stack/exampleStacks";
import { readIfPresent, replaceFile } from "../cli/stack/files";
import { pulumiOutput, runPulumi, setProgramEnvironment } from "../cli/stack/pulumi";
import { putOnPath } from "../cli/stack/pulumiHome";
import { secretsProviderFlags } from "../cli/stack/settings";
import { locateStack, makeStackFolder, projectSetting, type Stack } from "../cli/stack/stack";
import { projectName } from "../config/projectName";
import { messageOf } from "../config/values/readers";

const project = join(packageRoot, "examples", "app");
const accessSettings = "app-access.yaml";

/** The outputs of the cluster's stack that are used here. */
interface Outputs {
    readonly apps?: object;
    readonly kubeconfig?: string;
    readonly kubeconfigs?: { readonly app?: string };
}

main(process.argv.slice(2).join(" ") || "up").catch((error: unknown) => {
    if (!(error instanceof ReportedError)) {
        console.error(messageOf(error));
    }
    process.exitCode = 1;
});

async function main(action: string): Promise<void> {
    if (action !== "up" && action !== "destroy") {
        throw new Error(
            `unknown argument "${action}"; use npm run app or npm run app destroy (PULUMI_STACK selects the cluster)`,
        );
    }
    const cluster = await locateStack({});
    setProgramEnvironment();
    await openStack(cluster);
    Object.assign(process.env, sharedBackend(cluster));
    const organization = await organizationOf(cluster);
    const name = `${cluster.name}-app`;
    const stackOf = (folder: string): Stack => {
        const stack = { ...cluster, name, project: folder, isProgram: false };
        return { ...stack, qualifiedName: `${organization}/${projectSetting(stack, "name") ?? ""}/${name}` };
    };
    const [app, access] = [stackOf(project), stackOf(join(project, "access"))];
    const reference = `${organization}/${projectName}/${cluster.name}`;
    if (action === "destroy") {
        await install(cluster);
        await run("destroy", app, "app.yaml", reference);
        return;
    }
    const outputs = JSON.parse(await pulumiOutput(cluster, ["stack", "output", "--json", "--show-secrets"])) as Outputs;
    requireAddons(cluster, outputs);
    const hasEntry = outputs.kubeconfigs?.app !== undefined;
    if (!hasEntry) {
        reportMissingEntry(cluster, outputs);
    }
    await install(cluster);
    if (!usesBuiltInBackend(cluster)) {
        makeStackFolder(cluster);
        [app, access].forEach((stack) => {
            recordExampleStack(cluster, stack);
        });
    }
    if (hasEntry) {
        await run("up", access, accessSettings, reference);
    }
    await run("up", app, "app.yaml", hasEntry ? access.qualifiedName : reference);
    console.log(`Open ${(await pulumiOutput(app, ["stack", "output", "url"])).trim()}`);
}

async function organizationOf(cluster: Stack): Promise<string> {
    if (usesBuiltInBackend(cluster) || isSelfManaged(userBackend(cluster))) {
        return "organization";
    }
    return (await pulumiOutput(cluster, ["stack", "--show-name", "--fully-qualify-stack-names"])).split("/")[0] ?? "";
}

/** Updates or destroys a stack that reads the outputs of the stack `source`. */
async function run(action: "up" | "destroy", stack: Stack, settings: string, source: string): Promise<void> {
    const flags = ["--yes", "--skip-preview", "--suppress-outputs", "--config", `cluster=${source}`];
    await runPulumi(stack, [action, ...flags, "--config-file", await selectStack(stack, settings)]);
}

/** Warns or throws because the cluster has no kubeconfig for the example app in its config key `kubeconfigs`. */
function reportMissingEntry(cluster: Stack, { kubeconfig }: Outputs): void {
    const remedy = `set kubeconfigs: {app: {role: edit, namespaces: [default]}} in Pulumi.${cluster.name}.yaml, and run npm start`;
    // Fail if there is no admin kubeconfig to fall back on. Also fail if the app had its own kubeconfig before, so that
    // the app does not gain admin rights by accident.
    if (kubeconfig === undefined || existsSync(join(cluster.folder, accessSettings))) {
        throw new Error(`the cluster stack exports no kubeconfig for the example app; ${remedy}`);
    }
    console.error(
        `warning: the app's Pulumi state will contain the admin kubeconfig and the SSH key; to avoid that, ${remedy}`,
    );
}

function requireAddons(cluster: Stack, { apps = {} }: Outputs): void {
    if (!("httpUrl" in apps && "storageClass" in apps)) {
        throw new Error(
            `the app needs "ingress: traefik" and "storage: local-path"; set them in Pulumi.${cluster.name}.yaml, and run npm start`,
        );
    }
}

async function install(cluster: Stack): Promise<void> {
    if (!existsSync(join(project, "node_modules", ".package-lock.json"))) {
        await execa("npm", ["ci", "--ignore-scripts", "--no-audit", "--no-fund"], { cwd: project, stdio: "inherit" });
    }
    if (process.env["PULUMI_KUBEADM_SOURCE"] === "offline") {
        const provider = await runScript({ path: "offline/build-kubernetes-provider.sh" });
        if (!usesBuiltInBackend(cluster)) {
            putOnPath(provider);
        }
    }
}

/** Selects or creates a Pulumi stack of the example app, and returns the path of the stack's config file. */
async function selectStack(app: Stack, settings: string): Promise<string> {
    // Keep the config file in the cluster's state folder, so that `npm stop` deletes it. A later cluster could not
    // reuse the file, because its `encryptionsalt` works only with this cluster's passphrase.
    const [created, file] = [join(app.project, `Pulumi.${app.name}.yaml`), join(app.folder, settings)];
    rmSync(created, { force: true });
    // `app.file` is the cluster's stack file, so the app gets the same secrets provider.
    await pulumiOutput(app, ["stack", "select", "--create", ...secretsProviderFlags(app)]);
    replaceFile(file, readIfPresent(file) || readIfPresent(created));
    rmSync(created, { force: true });
    return file;
}
