import { gunzipSync } from "node:zlib";
import { parseDocument } from "yaml";
import { admin, loadBalancer } from "../../../base/machinesInFront";
import { poolOfName } from "../../../config/pools";
import type { ExtraArgs, Json } from "../../../config/values/readers";
import { parseDocuments } from "../../setup/import/documents";
import { at, type Fields, fieldsOf, flagsOf, itemsOf, textAt } from "./fields";

export interface SeenMachine {
    readonly name: string;
    readonly address: string;
    readonly ipv6Address?: string | undefined;
    /** The output of read-machine.sh: file contents by path, and command output by name. Contains private keys. */
    readonly entries: Readonly<Record<string, string>>;
}

/** The information collected from a running cluster's machines and from its Kubernetes API. */
export interface Seen {
    readonly machines: readonly SeenMachine[];
    /** The control planes and workers. */
    readonly members: readonly SeenMachine[];
    readonly controlPlanes: readonly SeenMachine[];
    /** Whether pulumi-kubeadm has managed the cluster before. */
    readonly isOurs: boolean;
    /** The Node objects; empty if the API did not answer. */
    readonly nodes: readonly Json[];
    readonly cluster: Fields;
    readonly kubelet: Fields;
    /** The KubeProxyConfiguration; undefined if the cluster does not run kube-proxy. */
    readonly kubeProxy: Fields | undefined;
    /** The field managers of each DaemonSet and Deployment, by NAMESPACE/NAME. */
    readonly workloads: ReadonlyMap<string, readonly string[]>;
    /** The charts, manifests and optional addons that pulumi-kubeadm has installed. */
    readonly addons: readonly string[];
}

export const manifestsFolder = "/etc/kubernetes/manifests/";
export const patchesFolder = "/etc/kubernetes/pulumi-kubeadm/patches/";
const marks = ["/var/lib/pulumi-kubeadm/machine-of", "/etc/kubernetes/pulumi-kubeadm/member"];

export function roleOf(name: string): "control-plane" | "worker" | "other" {
    const pool = poolOfName(name);
    return pool === "control-plane" ? pool : [admin, loadBalancer, "etcd"].includes(pool) ? "other" : "worker";
}

export function parseEntries(output: string): Record<string, string> {
    return Object.fromEntries(
        [...output.matchAll(/^entry (\S+) (.+)$/gm)].map(([, packed = "", name = ""]) => [
            name,
            gunzipSync(Buffer.from(packed, "base64")).toString(),
        ]),
    );
}

export function seenFrom(machines: readonly SeenMachine[]): Seen {
    const members = machines.filter(({ name }) => roleOf(name) !== "other");
    const controlPlanes = members.filter(({ name }) => roleOf(name) === "control-plane");
    const questions = ["documents", "nodes", "addons", "workloads"];
    const api = controlPlanes.find(({ entries }) => questions.every((name) => name in entries))?.entries ?? {};
    const documents = api["documents"] ? parseDocuments(api["documents"]) : [];
    const document = (wanted: string): Fields => documents.find(({ kind }) => kind === wanted)?.fields ?? {};
    const rows = (api["workloads"] ?? "").split("\n").map((line) => line.split(" "));
    const workloads = new Map(rows.map(([name = "", ...managers]) => [name, managers]));
    return {
        machines,
        members,
        controlPlanes,
        isOurs: members.some(({ entries }) => marks.some((mark) => mark in entries)),
        nodes: itemsOf(at(JSON.parse(api["nodes"] ?? "{}"), "items")),
        cluster: document("ClusterConfiguration"),
        kubelet: document("KubeletConfiguration"),
        kubeProxy: workloads.has("kube-system/kube-proxy") ? document("KubeProxyConfiguration") : undefined,
        workloads,
        addons: api["addons"]?.match(/(?<=pulumi-kubeadm-addon-)\S+/g) ?? [],
    };
}

export function entry(machine: SeenMachine | undefined, name: string): string {
    return machine?.entries[name]?.trim() ?? "";
}

/** The machine's file paths that start with `prefix`, with the prefix removed. */
export function filesIn({ entries }: SeenMachine, prefix: string): string[] {
    return Object.keys(entries).flatMap((path) => (path.startsWith(prefix) ? path.slice(prefix.length) : []));
}

/**
 * Parses a machine's YAML file. If the file has syntax errors, returns whatever could be parsed. The errors are not
 * reported, because they could quote secrets.
 */
export function yamlFile(machine: SeenMachine, path: string): Fields {
    return fieldsOf(parseDocument(entry(machine, path), { logLevel: "silent" }).toJS());
}

export function addressesOf(node: Json): string[] {
    return itemsOf(at(node, "status.addresses"))
        .filter((each) => at(each, "type") === "InternalIP")
        .map((each) => textAt(each, "address"));
}

export function nodeOf({ nodes }: Seen, { address }: SeenMachine): Json | undefined {
    return nodes.find((node) => addressesOf(node).includes(address));
}

export function kubeletFlags(machine: SeenMachine): ExtraArgs {
    return flagsOf(entry(machine, "kubelet-command").split("\0"));
}

export function staticPod(
    machine: SeenMachine,
    component: string,
): { flags: ExtraArgs; tag: string; hostPaths: string[] } {
    const { spec } = yamlFile(machine, `${manifestsFolder}${component}.yaml`);
    const [container] = itemsOf(at(spec, "containers"));
    return {
        flags: flagsOf(["command", "args"].flatMap((field) => itemsOf(at(container, field)))),
        tag: /:([^:/@]+)(@.*)?$/.exec(textAt(container, "image"))?.[1] ?? "",
        hostPaths: itemsOf(at(spec, "volumes")).flatMap((volume) => textAt(volume, "hostPath.path") || []),
    };
}

/** Parses the TOML from `containerd config dump` into a map from dotted path to value. Removes all quotes. */
export function containerdSettings(dump: string): Map<string, string> {
    const settings = new Map<string, string>();
    let table = "";
    for (const line of dump.replaceAll(/["']/g, "").split("\n")) {
        const [, header, name, value = ""] = /^\s*(?:\[+([^\]]+)\]+|(\S+) = (.*))$/.exec(line) ?? [];
        table = header === undefined ? table : `${header}.`;
        if (name !== undefined) {
            settings.set(table + name, value);
        }
    }
    return settings;
}

/** A condition, and the message to report if it holds. */
export type Check = readonly [holds: boolean, message: string];

export function messagesOf(checks: readonly Check[]): string[] {
    return checks.flatMap(([holds, message]) => (holds ? message : []));
}

/** Groups identical messages from several machines into one line, such as "worker-1, worker-2: MESSAGE". */
export function byMachine(machines: readonly SeenMachine[], find: (machine: SeenMachine) => string[]): string[] {
    const names = new Map<string, string[]>();
    for (const machine of machines) {
        new Set(find(machine)).forEach((message) => names.set(message, [...(names.get(message) ?? []), machine.name]));
    }
    return [...names].map(([message, all]) => `${all.join(", ")}: ${message}`);
}
