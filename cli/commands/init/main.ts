import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, relative } from "node:path";
import { isDnsLabel, repeated } from "../../../base/names";
import { throwAll } from "../../../base/problems";
import { isKey, rawValue, readKeys } from "../../../config/readKeys";
import { messageOf } from "../../../config/values/readers";
import { configWarnings } from "../../../config/warnings";
import { passphraseProblem } from "../../setup/checks/passphrase";
import { readStackFile } from "../../setup/checks/stackFile";
import { type LoginKey, saveLoginKeys } from "../../stack/loginKeys";
import { locateStack, type Stack } from "../../stack/stack";
import { awsSettings, ownCidr } from "./aws";
import { readInventory } from "./inventory";
import { planHosts, type SeenServer } from "./plan";
import { installPeer, newStack, schemaPath, writeProject } from "./project";
import { assignRoles, roleProblems } from "./roles";
import { parseDestination, type Server } from "./server";
import { givenSettings, type InitOptions, type Settings } from "./settings";
import { renderStackFile } from "./stackFile";
import { survey } from "./survey";

interface Draft {
    readonly settings: Settings;
    readonly servers: readonly SeenServer[];
    readonly keys: readonly LoginKey[];
}

/** Writes a stack file, and a project around it if there is none. Writes nothing if there is a problem. */
export async function init(name: string, servers: readonly string[], options: InitOptions): Promise<number> {
    if (/[@:]|^\d+(\.\d+){3}$/.test(name)) {
        throw new Error(`the stack's name must come before the servers; for example: init prod ${name}`);
    }
    if ([servers[0], options.inventory, options.aws].filter((source) => source !== undefined).length !== 1) {
        throw new Error(`give either servers, --inventory or --aws; for example: init ${name} ops@10.0.0.11`);
    }
    const stack = newStack(name);
    const draft = await (options.aws === undefined
        ? draftHosts(stack, servers, options)
        : draftAws(stack, options.aws, options));
    const labels = Object.fromEntries(
        draft.servers.filter(({ label, route }) => label !== route.hostName).map((each) => [each.name, each.label]),
    );
    const written = writeProject(stack);
    if (draft.keys.length > 0) {
        saveLoginKeys(stack, draft.keys);
    }
    mkdirSync(dirname(stack.file), { recursive: true });
    writeFileSync(stack.file, renderStackFile(draft.settings, schemaPath(stack), labels), { flag: "wx" });
    await report(stack, draft, [stack.file, ...written]);
    return 0;
}

async function draftHosts(stack: Stack, names: readonly string[], options: InitOptions): Promise<Draft> {
    const { given, problems } = givenSettings(options);
    const { servers, problems: unread } = serversOf(names, options.inventory);
    const values = readKeys(
        Object.fromEntries(Object.entries(given).map(([key, each]) => [key, rawValue(each)])),
    ).given;
    const { members, settings: counts } = assignRoles(servers, values.controlPlaneNodes);
    const start = { platform: "hosts", ...clusterName(stack), ...counts, ...given, hostsAgent: true };
    const ofRoles = roleProblems(members, start);
    // `hosts` is still unknown, and `ofRoles` says in terms of flags what the rules would say of the same keys.
    const ofKeys = problemsOf(stack, start, ["hosts", ...ofRoles.map(keyOf)]);
    throwAll("the command", [...problems, ...(unread.length > 0 ? unread : [...ofRoles, ...ofKeys])]);

    console.error(`Checking ${members.length === 1 ? "1 server" : `${members.length} servers`}.`);
    const { seen, jump, keys, problems: unreached } = await survey(members, options);
    const plan = planHosts(seen, jump, values);
    const settings = { ...start, ...plan.settings };
    const found = [...unreached, ...plan.problems];
    const reported = found.length > 0 ? ["hosts", "virtualAddress"] : [];
    throwAll(`nothing was written, because stack ${stack.name}`, [...found, ...problemsOf(stack, settings, reported)]);
    plan.warnings.forEach(warn);
    return { settings, servers: plan.servers, keys };
}

async function draftAws(stack: Stack, region: string, options: InitOptions): Promise<Draft> {
    const { given, problems } = givenSettings(options);
    const start = { ...awsSettings(region), ...clusterName(stack), ...given };
    const needsAddress = !("awsAllowedCidrs" in given || "awsBastion" in given);
    throwAll("the command", [...problems, ...problemsOf(stack, start, needsAddress ? ["awsAllowedCidrs"] : [])]);
    const settings = needsAddress ? { ...start, awsAllowedCidrs: [await ownCidr()] } : start;
    throwAll("the command", problemsOf(stack, settings, []));
    await installPeer(stack, "@pulumi/aws");
    return { settings, servers: [], keys: [] };
}

function serversOf(names: readonly string[], inventory: string | undefined): { servers: Server[]; problems: string[] } {
    if (inventory !== undefined) {
        const { servers, leftOut } = readInventory(inventory);
        if (leftOut.length > 0) {
            warn(`${leftOut.join(", ")}: left out, because not in a group such as kube_control_plane or kube_node`);
        }
        return { servers, problems: [] };
    }
    const problems: string[] = [];
    const servers = names.flatMap((name) => {
        try {
            return [parseDestination(name)];
        } catch (error) {
            problems.push(messageOf(error));
            return [];
        }
    });
    const twice = repeated(servers.map(({ label }) => label)).map((label) => `${label}: is listed twice`);
    return { servers, problems: [...problems, ...twice] };
}

/** The cluster is named after the stack, whose name may have characters that a DNS label must not. */
function clusterName({ name }: Stack): Settings {
    return isDnsLabel(name) ? {} : { clusterName: name.toLowerCase().replaceAll(/[_.]/g, "-") };
}

/** What `up` would refuse in the stack file, except in the keys `skipped`. */
function problemsOf({ name }: Stack, settings: Settings, skipped: readonly string[]): string[] {
    return readStackFile(name, renderStackFile(settings)).problems.filter((each) => !skipped.includes(keyOf(each)));
}

function keyOf(problem: string): string {
    return problem.replace(/:.*/s, "");
}

function warn(text: string): void {
    console.error(`warning: ${text}`);
}

async function report(stack: Stack, { servers, settings }: Draft, files: readonly string[]): Promise<void> {
    const width = Math.max(...servers.map(({ label }) => label.length));
    for (const { name, label, address = "", facts } of servers) {
        const size = `${facts.cpus} CPU, ${(facts.memoryMebibytes / 1024).toFixed(1)} GiB`;
        console.log(`  ${label.padEnd(width)}  ${name.padEnd(15)}  ${address.padEnd(15)}  ${size}`);
    }
    const { config } = readStackFile(stack.name, renderStackFile(settings));
    if (config !== undefined) {
        configWarnings(config, Object.keys(settings).filter(isKey)).forEach(warn);
    }
    const passphrase = passphraseProblem(stack, true);
    if (passphrase !== undefined) {
        warn(passphrase);
    }
    const selected = await locateStack({}).catch(() => undefined);
    const flag = selected?.qualifiedName === stack.qualifiedName ? "" : ` --stack ${stack.qualifiedName}`;
    console.log(`Wrote ${files.map((file) => relative(".", file)).join(", ")}. To create the cluster:`);
    console.log(`  npx pulumi-kubeadm up${flag} --merge-kubeconfig`);
}
