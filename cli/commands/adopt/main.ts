import { existsSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";
import { throwAll } from "../../../base/problems";
import { yamlDocument } from "../../../base/yamlDocument";
import { rawValue, readKeys, secretKeys } from "../../../config/readKeys";
import { readStackFile } from "../../setup/checks/stackFile";
import { openStack } from "../../setup/openStack";
import { removeAtExit } from "../../stack/clusterFiles";
import { ensureStack, requireStackFile } from "../../stack/ensureStack";
import { readIfPresent } from "../../stack/files";
import { readSummary } from "../../stack/missingState";
import { pulumiOutput } from "../../stack/pulumi";
import type { Stack } from "../../stack/stack";
import { parseState } from "../../stack/state";
import { isEncrypted } from "../../stack/summary";
import { type Fields, fieldsOf } from "./fields";
import { planAdoption } from "./plan";
import { readMachines } from "./readMachines";
import { messagesOf, roleOf, seenFrom } from "./seen";
import { configOf, textsOf } from "./settings";
import { decrypt, encrypt, writeStackFile } from "./stackFile";

export interface AdoptOptions {
    readonly dryRun?: true;
    /** The socket of the user's SSH agent. */
    readonly userAgent: string | undefined;
}

/** Reads a running cluster, and writes the stack file that describes it. */
export async function adopt(stack: Stack, { dryRun, userAgent }: AdoptOptions): Promise<number> {
    const name = basename(stack.file);
    const stored = await openEmptyStack(stack, dryRun !== true);
    const folder = mkdtempSync(join(tmpdir(), "pulumi-kubeadm-"));
    removeAtExit(folder);
    const file = await decrypt(stack, stored, folder);
    throwAll(name, inputProblems(file, userAgent));

    const seen = seenFrom(await readMachines(configOf(file), folder, userAgent));
    const { refusals, values, notes } = planAdoption(stack.name, file, seen);
    throwAll("Nothing was written. The cluster cannot be adopted, since it", refusals);

    const secrets = Object.keys(values).filter(
        (key) => secretKeys(textsOf(values)).includes(key) || isEncrypted(stored[key]),
    );
    const isPlainSecret = (key: string): boolean => secrets.includes(key) && !isEncrypted(stored[key]);
    const changed = Object.entries(values).filter(
        ([key, value]) => rawValue(value) !== rawValue(file[key]) || isPlainSecret(key),
    );
    const removed = Object.keys(stored).filter((key) => !(key in values));
    if (!dryRun) {
        const written = Object.fromEntries(changed);
        for (const [key, value] of changed.filter(([each]) => secrets.includes(each))) {
            written[key] = await encrypt(stack, key, value, folder);
        }
        writeStackFile(stack, written, removed);
        await ensureStack(stack, "find");
    }

    const shown = Object.fromEntries(
        changed.map(([key, value]) => [key, secrets.includes(key) ? "(encrypted)" : value]),
    );
    printSection(`${dryRun ? "Would set" : "Set"} in ${name}`, yamlDocument(shown).trimEnd().split("\n"));
    printSection(dryRun ? "Would remove" : "Removed", removed);
    printSection(
        'These settings and files exist in the cluster but are not in the stack file. Unless noted otherwise, they will be removed or no longer maintained once you set "adoption: manage"',
        notes,
    );
    console.log(
        dryRun
            ? "Nothing was written."
            : "No machine was changed. Next, run npm start to record the cluster in the Pulumi state and take an etcd snapshot. Nothing will restart (docs/tasks/adopt.md).",
    );
    return 0;
}

/** Opens the stack and returns its config values, with secrets still encrypted. Throws if it already has a cluster. */
async function openEmptyStack(stack: Stack, creates: boolean): Promise<Fields> {
    if (!stack.isProgram) {
        throw new Error(
            "adopt does not support your own Pulumi program, because it writes the cluster's settings to a stack file; adopt and manage the cluster in a project created from the template (docs/commands.md)",
        );
    }
    requireStackFile(stack);
    const { platform, values, encryptedKeys } = readSummary(stack, "");
    if (platform !== "hosts") {
        const problems = platform === "unknown" ? readStackFile(stack.name, readIfPresent(stack.file)).problems : [];
        throw new Error(
            problems[0] ??
                `adopt needs platform: hosts and the "hosts" key in ${basename(stack.file)} (docs/tasks/adopt.md)`,
        );
    }
    await openStack(stack, {
        creates,
        acceptsLostState: encryptedKeys === "" || existsSync(join(stack.folder, "encryption")),
    });
    const { resources } = parseState(await pulumiOutput(stack, ["stack", "export"]));
    // Only a stack with a deployed cluster has the `facts` output (the cluster's description). Resources alone do not
    // prove that there is a cluster: a `pulumi up` that fails its preflight checks also leaves some in the state.
    if (resources.some(({ outputs }) => outputs?.facts !== undefined)) {
        throw new Error(`stack ${stack.name} already has a cluster; adopt needs an empty stack. Nothing was written`);
    }
    if (resources.some(({ type }) => !type.startsWith("pulumi:"))) {
        throw new Error(
            `stack ${stack.name} already has resources, perhaps from a failed npm start; adopt needs an empty stack. Run npm stop -- --keep-cluster, which removes the stack but does not touch the machines`,
        );
    }
    return fieldsOf(values);
}

function inputProblems(file: Fields, userAgent: string | undefined): string[] {
    const { given, problems } = readKeys(textsOf(file));
    if (problems.length > 0) {
        return problems;
    }
    const names = Object.keys(given.hosts ?? {});
    const usesAgent = given.hostsAgent === true;
    return [
        ...names
            .filter((name) => roleOf(name) !== "other" && !/^[a-z0-9-]+-[1-9]\d{0,3}$/.test(name))
            .map(
                (name) =>
                    `hosts: "${name}" is not a valid name; use a name like control-plane-1, worker-1 or POOL-1, or admin for a machine that only runs kubectl. The Kubernetes Node keeps its name`,
            ),
        ...messagesOf([
            [!names.includes("control-plane-1"), "hosts: control-plane-1 is missing; list all machines of the cluster"],
            [
                given.hostsKey === undefined && !usesAgent,
                "hostsKey: is missing; run npm run pulumi -- config set --secret hostsKey < FILE, where FILE is the SSH private key for the machines, or set hostsAgent: true",
            ],
            [
                usesAgent && userAgent === undefined,
                "hostsAgent: SSH_AUTH_SOCK is not set; start an SSH agent, and add your key",
            ],
        ]),
    ];
}

function printSection(title: string, lines: readonly string[]): void {
    if (lines.length > 0) {
        console.log(`${title}:\n  ${lines.join("\n  ")}\n`);
    }
}
