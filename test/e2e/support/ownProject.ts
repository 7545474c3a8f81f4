import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { disableCommandLogs, linkBuiltPlugins } from "../../../cli/stack/pulumiHome";
import { buildTarball, sourceFiles } from "../../../scripts/release/tarball";
import { cacheFolder } from "./cacheFolder";
import { project } from "./cluster";
import { Command, run } from "./command";

/** A user's own Pulumi project in a temporary folder, with the program of `ownProgram/`. */
export function ownProject() {
    const folder = mkdtempSync(join(tmpdir(), "own-program-"));
    const environment = {
        ...process.env,
        PULUMI_HOME: join(cacheFolder(), "pulumi-home"),
        PULUMI_BACKEND_URL: `file://${folder}/backend`,
        PULUMI_CONFIG_PASSPHRASE: "x",
        MIRROR: join(cacheFolder(), "mirror"),
    };
    const write = (file: string, text: string): void => {
        writeFileSync(join(folder, file), text);
    };
    const pulumi = (...args: string[]) => run("pulumi", args, { environment, folder });
    const install = (source: string) =>
        run("npm", ["install", "--no-audit", "--no-fund", "--loglevel", "error", source], { folder });
    return {
        folder,
        environment,
        write,
        pulumi,
        install,
        configure: (key: string, value: unknown) => pulumi("config", "set", key, JSON.stringify(value)),
        cli: (command: string, ...args: string[]) =>
            new Command("npx", ["--no-install", "pulumi-kubeadm", command, "--stack", "dev", ...args], {
                environment,
                folder,
            }),
        /**
         * Installs the release tarball and selects the program, of which `index.ts` also deploys an app. Creates the
         * project and its stack unless they exist.
         */
        use: async (main: "index.ts" | "clusters.ts") => {
            const isNew = !existsSync(join(folder, "backend"));
            if (isNew) {
                writeProject(folder, main);
                disableCommandLogs(environment.PULUMI_HOME);
                linkBuiltPlugins(environment.PULUMI_HOME);
            }
            const manifest = JSON.parse(readFileSync(join(folder, "package.json"), "utf8")) as object;
            write("package.json", JSON.stringify({ ...manifest, main }));
            await install(`./${buildTarball(project, sourceFiles(project), folder).filename}`);
            if (isNew) {
                await pulumi("stack", "init", "dev");
                await pulumi("config", "set", "network", "172.31.229");
            }
        },
        remove: async () => {
            await pulumi("destroy", "--yes", "--skip-preview");
            rmSync(folder, { recursive: true });
        },
    };
}

function writeProject(folder: string, main: string): void {
    mkdirSync(join(folder, "backend"));
    cpSync(join(__dirname, "ownProgram"), folder, { recursive: true });
    const compilerOptions = { strict: true, module: "nodenext", target: "es2022" };
    const dependencies = {
        "@pulumi/command": "1.2.1",
        ...(main === "index.ts" ? { "@pulumi/kubernetes": "4.25.0" } : {}),
        "@pulumi/pulumi": "^3.248.0",
        "@pulumi/tls": "^5.6.1",
    };
    const devDependencies = { "@types/node": "^20", typescript: "^5" };
    writeFileSync(join(folder, "Pulumi.yaml"), "name: shop\nruntime: nodejs\n");
    writeFileSync(join(folder, "tsconfig.json"), JSON.stringify({ compilerOptions }));
    writeFileSync(join(folder, "package.json"), JSON.stringify({ name: "shop", dependencies, devDependencies }));
}
