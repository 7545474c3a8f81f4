/* Lists a cluster's machines, including those of a failed update, which the stack's outputs do not have. */
import { join } from "node:path";
import { knownHostLine, sshDestination } from "../../base/sshLogin";
import { didYouMean } from "../../base/names";
import type { ExportedResource } from "./cluster";
import { temporaryFolder, writeClusterFiles } from "./clusterFiles";
import { replaceFile } from "./files";
import type { CandidateResources } from "./findCluster";
import { parseCluster } from "./parseCluster";
import { loginArguments, type SshTarget } from "./ssh";
import { revealAgent } from "./sshAgent";
import type { Stack } from "./stack";
import { stepValues } from "./stepValues";

export interface KnownMachine {
    readonly name: string;
    /** The Node name and the SSH host. */
    readonly aliases: readonly string[];
    readonly destination: string;
    /** Prepares a login. Throws if that needs an SSH agent and there is none. */
    readonly target: () => SshTarget;
}

/** The login that a step used. Fields that do not apply are empty. */
type StepLogin = Readonly<Record<"name" | "destination" | "key" | "bastion" | "bastionKey" | "knownHosts", string>>;

interface Connection {
    readonly host: string;
    readonly port?: number;
    readonly user?: string;
    readonly hostKey?: string;
    readonly privateKey?: string;
    readonly proxy?: Connection;
}

/** The machines of the last completed update, and those on which a step has succeeded since. */
export function knownMachines(stack: Stack, candidate: CandidateResources): KnownMachine[] {
    const { outputs, resources } = candidate;
    const claimed = resources.flatMap(claimLogin).map(machineOf);
    const completed = outputs.facts ? completedMachines(stack, candidate) : [];
    // A claim is more recent than the outputs, if they differ.
    const kept = completed.map(
        (machine) =>
            claimed.find(({ name, destination }) => name === machine.name && destination !== machine.destination) ??
            machine,
    );
    const all =
        kept.length + claimed.length > 0 ? [...kept, ...claimed] : resources.flatMap(commandLogin).map(machineOf);
    return all.filter((machine, index) => all.findIndex(({ name }) => name === machine.name) === index);
}

/** The machine with this name, or else with this alias. Throws unless there is exactly one. */
export function chooseMachine(machines: readonly KnownMachine[], name: string): KnownMachine {
    const named = machines.filter((each) => each.name === name);
    const [machine, ...others] = named.length > 0 ? named : machines.filter(({ aliases }) => aliases.includes(name));
    if (machine === undefined || others.length > 0) {
        const names = machines.map((each) => each.name);
        const problem = machine === undefined ? "no machine" : "several machines at";
        throw new Error(
            `the stack has ${problem} ${JSON.stringify(name)}; ${didYouMean(name, names, `its machines: ${names.join(", ") || "none"}`)}`,
        );
    }
    return machine;
}

function completedMachines(stack: Stack, { outputs, component }: CandidateResources): KnownMachine[] {
    const cluster = parseCluster(outputs, component);
    const keyFolder = writeClusterFiles(stack, cluster);
    return cluster.machines.map((machine) => {
        const { name, destination } = machine;
        const nodeName = cluster.nodes.find((node) => node.name === name)?.nodeName ?? name;
        const target = (): SshTarget => ({ ssh: loginArguments(machine), keyFolder });
        return { name, aliases: [nodeName, hostOf(destination)], destination, target };
    });
}

/** The login with which platform `hosts` claimed a machine; see components/machine/login.ts. */
function claimLogin({ urn, inputs }: ExportedResource): StepLogin[] {
    const values = urn.includes(":HostMachine$command:local:Command::") ? stepValues(inputs?.["stdin"]) : {};
    const value = (name: string): string => values[name]?.[0] ?? "";
    const login = {
        name: value("NODE"),
        destination: value("LOGIN"),
        key: value("LOGIN_KEY"),
        bastion: value("BASTION"),
        bastionKey: value("BASTION_KEY"),
        knownHosts: value("KNOWN_HOSTS"),
    };
    return login.destination === "" ? [] : [login];
}

/** The login of a remote command. It is named by its host, since a node's step may run on another machine. */
function commandLogin({ type, inputs }: ExportedResource): StepLogin[] {
    const connection =
        type === "command:remote:Command" ? (inputs?.["connection"] as Connection | undefined) : undefined;
    if (connection === undefined) {
        return [];
    }
    const { proxy } = connection;
    return [
        {
            name: connection.host,
            destination: sshDestination(connection),
            key: connection.privateKey ?? "",
            bastion: proxy ? sshDestination(proxy) : "",
            bastionKey: proxy?.privateKey ?? "",
            knownHosts: [connection, ...(proxy ? [proxy] : [])].map(knownHostLine).join("\n"),
        },
    ];
}

function machineOf({ name, destination, key, bastion, bastionKey, knownHosts }: StepLogin): KnownMachine {
    const target = (): SshTarget => {
        const keyFolder = temporaryFolder();
        for (const [file, text] of Object.entries({
            "login-key": key,
            "admin-key": bastionKey,
            known_hosts: knownHosts,
        })) {
            replaceFile(join(keyFolder, file), `${text.trimEnd()}\n`);
        }
        if (key === "") {
            revealAgent();
        }
        const ssh = loginArguments({
            name,
            role: "worker",
            destination,
            keyFile: key === "" ? undefined : "login-key",
            ...(bastion === ""
                ? {}
                : { bastion: { destination: bastion, keyFile: bastionKey === "" ? undefined : "admin-key" } }),
        });
        return { ssh, keyFolder };
    };
    return { name, aliases: [hostOf(destination)], destination, target };
}

function hostOf(destination: string): string {
    return destination.replace(/^(ssh:.*):\d+$/, "$1").replace(/.*@/, "");
}
