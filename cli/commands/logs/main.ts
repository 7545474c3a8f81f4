import { accessSync, chmodSync, constants, copyFileSync, existsSync, mkdirSync, writeFileSync } from "node:fs";
import { release } from "node:os";
import { basename, dirname, join, resolve } from "node:path";
import { execa } from "execa";
import pMap from "p-map";
import { packageRoot } from "../../../base/packageRoot";
import { yamlDocument } from "../../../base/yamlDocument";
import { loginsAtOnce } from "../../../components/machine/login";
import { messageOf } from "../../../config/values/readers";
import type { ExportedResource } from "../../stack/cluster";
import { temporaryFolder } from "../../stack/clusterFiles";
import { connect } from "../../stack/connect";
import { requireStackFile } from "../../stack/ensureStack";
import { readIfPresent } from "../../stack/files";
import { findCandidate, parseJson, readResources } from "../../stack/findCluster";
import { chooseMachine, type KnownMachine, knownMachines } from "../../stack/knownMachines";
import { readSummary } from "../../stack/missingState";
import { capture } from "../../stack/process";
import { configFlags, pulumiOutput } from "../../stack/pulumi";
import { inProjectTerms, type Stack } from "../../stack/stack";
import { machineLogs } from "./machineLogs";
import { publicConfig } from "./publicConfig";
import { redactor } from "./redact";
import { type ConfigEntry, secretsIn, secretsInConfig, secretsInState } from "./secrets";

export interface LogsOptions {
    readonly output?: string;
    readonly lines: number;
}

/** Writes the archive for a bug report. `names` selects machines; none selects all. */
export async function logs(stack: Stack, names: readonly string[], options: LogsOptions): Promise<number> {
    const title = `logs-${stack.name}-${new Date().toISOString().replaceAll(/[-:]|\.\d+/g, "")}`;
    const archive = resolve(options.output ?? `${title}.tar.gz`);
    requireNewFile(archive);
    if (stack.isProgram && !existsSync(stack.folder)) {
        requireStackFile(stack);
    }
    const environment = { ...process.env };
    const problems: string[] = [];
    // Without the stack's secrets, logs could not be cleaned of them, so none are collected.
    const state = await readStack(stack).catch((error: unknown) => {
        problems.push(`no logs were collected: ${inProjectTerms(stack, messageOf(error))}`);
    });
    const redact = redactor([...(state?.secrets ?? []), ...secretsIn({ ...process.env })]);
    const folder = temporaryFolder();
    const add = (path: string, text: string): void => {
        mkdirSync(dirname(join(folder, title, path)), { recursive: true });
        writeFileSync(join(folder, title, path), redact(text));
    };
    add("versions.txt", await versions());
    add("config.yaml", yamlDocument(publicConfig(readSummary(stack, "").values)));
    if (state !== undefined) {
        const candidate = findCandidate(stack, state.resources);
        const all = knownMachines(stack, candidate);
        const machines = names.length === 0 ? all : names.map((name) => chooseMachine(all, name));
        console.error(`Collecting the status and the logs of stack ${stack.name}.`);
        add("resources.txt", candidate.resources.map(({ urn }) => `${urn}\n`).join(""));
        // Preparing a login unlocks the user's key, so that `status` can share the agent instead of asking again.
        machines[0]?.target();
        add("status.txt", await status(stack, { ...environment, SSH_AUTH_SOCK: process.env["SSH_AUTH_SOCK"] }));
        if (!candidate.outputs.facts) {
            problems.push("no update has completed, so machines on which no step has succeeded are missing");
        }
        const collect = async (machine: KnownMachine): Promise<void> => {
            const { files, problem } = await machineLogs(machine, options.lines);
            for (const [path, text] of files) {
                add(join("machines", machine.name, path), text);
            }
            if (problem !== undefined) {
                problems.push(`${machine.name}: ${problem}`);
            }
        };
        await pMap(machines, collect, { concurrency: loginsAtOnce });
    }
    add("problems.txt", problems.map((problem) => `${problem}\n`).join(""));
    await pack(join(folder, title), archive);
    for (const problem of problems) {
        console.error(redact(`warning: ${problem}`));
    }
    console.error(
        "Keys, tokens and passwords were removed. Names and addresses remain, so read it before you share it:",
    );
    console.log(archive);
    return 0;
}

function requireNewFile(file: string): void {
    if (existsSync(file)) {
        throw new Error(`--output: ${file} exists already; name a new file`);
    }
    try {
        accessSync(`${dirname(file)}/`, constants.W_OK);
    } catch {
        throw new Error(`--output: ${dirname(file)} is not a writable folder`);
    }
}

async function readStack(stack: Stack): Promise<{ resources: ExportedResource[]; secrets: string[] }> {
    connect(stack);
    const resources = await readResources(stack);
    const flags = stack.isProgram ? configFlags(stack) : [];
    const config = parseJson(await pulumiOutput(stack, ["config", "--json", "--show-secrets", ...flags]));
    return {
        resources,
        secrets: [...secretsInState(resources), ...secretsInConfig(config as Record<string, ConfigEntry>)],
    };
}

async function versions(): Promise<string> {
    const { version } = JSON.parse(readIfPresent(join(packageRoot, "package.json"))) as { version: string };
    const [pulumi, ssh] = await Promise.all([capture("pulumi", ["version"]), capture("ssh", ["-V"])]);
    return yamlDocument({
        "pulumi-kubeadm": version,
        node: process.version,
        system: `${process.platform} ${release()} ${process.arch}`,
        pulumi: pulumi.stdout.trim(),
        ssh: ssh.stderr.trim(),
    });
}

/** What `status` prints, errors included. `env` is the environment from before a backend was selected. */
async function status({ qualifiedName, cluster }: Stack, env: NodeJS.ProcessEnv): Promise<string> {
    const args = ["status", "--stack", qualifiedName, ...(cluster === undefined ? [] : ["--cluster", cluster])];
    const options = { env, extendEnv: false, stdin: "ignore", all: true, reject: false } as const;
    return `${(await execa(process.execPath, [join(packageRoot, "cli", "bin.js"), ...args], options)).all}\n`;
}

async function pack(folder: string, archive: string): Promise<void> {
    const packed = `${folder}.tar.gz`;
    // COPYFILE_DISABLE keeps the tar of macOS from adding metadata files.
    const { exitCode, stderr } = await capture("tar", ["-czf", packed, "-C", dirname(folder), basename(folder)], {
        env: { COPYFILE_DISABLE: "1" },
    });
    if (exitCode !== 0) {
        throw new Error(`the archive could not be packed: ${stderr.trim()}`);
    }
    chmodSync(packed, 0o600);
    copyFileSync(packed, archive, constants.COPYFILE_EXCL);
}
