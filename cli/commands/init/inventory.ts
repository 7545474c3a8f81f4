import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join } from "node:path";
import { withUnixLineEnds } from "../../../base/yamlInput";
import { messageOf } from "../../../config/values/readers";
import { decodeText } from "../../stack/files";
import { type Inventory, parseInventory, parseVariables, type Variables } from "./inventoryFormats";
import { flag, parseDestination, type Server, type ServerRole, splitWords } from "./server";

const roleGroups: readonly (readonly [ServerRole, RegExp])[] = [
    ["control-plane", /^((kube|k8s)[_-])?(control[_-]?plane|master)s?$/i],
    ["worker", /^((kube|k8s)[_-])?(node|worker)s?$/i],
    ["etcd", /^etcd$/],
];

interface Host {
    readonly name: string;
    readonly groups: readonly string[];
    readonly variables: Variables;
}

/** Reads the servers of an Ansible inventory, with the group_vars and host_vars beside it. */
export function readInventory(file: string): { servers: Server[]; leftOut: string[] } {
    if (statSync(file, { throwIfNoEntry: false })?.isDirectory() !== false) {
        throw new Error(`--inventory: ${file} is not a file; name one such as inventory.ini or hosts.yaml`);
    }
    const hosts = hostsOf(parseFile(file, parseInventory), dirname(file));
    // Kubespray reaches all machines through the host of this name.
    const bastion = hosts.find(({ name, groups }) => name === "bastion" || groups.includes("bastion"));
    const others = hosts.filter((host) => host !== bastion);
    const hasRoles = others.some((host) => rolesOf(host).some((role) => role !== "etcd"));
    const used = others.filter((host) =>
        hasRoles ? rolesOf(host).length > 0 : host.variables["ansible_connection"] !== "local",
    );
    if (used.length === 0) {
        throw new Error(`--inventory: ${file} lists no servers`);
    }
    return {
        servers: used.map((host) => serverOf(host, bastion)),
        leftOut: others.filter((host) => !used.includes(host)).map(({ name }) => name),
    };
}

/** As in Ansible, a host's variables override its groups', a child group's its parents', and files the inventory's. */
function hostsOf({ hosts, groups }: Inventory, folder: string): Host[] {
    const names = [...groups.keys()].sort();
    const lineage = (name: string, below: readonly string[] = []): string[][] => {
        if (below.includes(name)) {
            throw new Error(`--inventory: group ${name} is its own child`);
        }
        const parents = names.filter((parent) => parent !== "all" && groups.get(parent)?.children.has(name));
        const path = [...below, name];
        return parents.length === 0 ? [path] : parents.flatMap((parent) => lineage(parent, path));
    };
    const ordered = names
        .map((name) => ({
            name,
            ancestors: lineage(name).flat(),
            depth: name === "all" ? 0 : Math.max(...lineage(name).map(({ length }) => length)),
            ofFiles: variablesAt(join(folder, "group_vars", name)),
        }))
        .sort((a, b) => a.depth - b.depth);
    return [...hosts].map(([name, own]) => {
        const above = ordered.flatMap((group) => (groups.get(group.name)?.hosts.has(name) ? group.ancestors : []));
        const its = ordered.filter((group) => group.name === "all" || above.includes(group.name));
        const layers = [
            ...its.map((group) => groups.get(group.name)?.variables ?? {}),
            ...its.flatMap(({ ofFiles }) => ofFiles),
            own,
            ...variablesAt(join(folder, "host_vars", name)),
            { inventory_hostname: name, inventory_dir: folder },
        ];
        return { name, groups: above, variables: Object.fromEntries(layers.flatMap((each) => Object.entries(each))) };
    });
}

function variablesAt(path: string): Variables[] {
    return ["", ".yml", ".yaml", ".json"].flatMap((extension) => {
        const found = statSync(path + extension, { throwIfNoEntry: false });
        if (found?.isDirectory() !== true) {
            return found === undefined ? [] : [parseFile(path + extension, parseVariables)];
        }
        return readdirSync(path + extension)
            .filter((name) => /^[^.~]+$|^[^.].*\.(ya?ml|json)$/.test(name))
            .sort()
            .flatMap((name) => variablesAt(join(path + extension, name)));
    });
}

function parseFile<T>(file: string, parse: (text: string) => T): T {
    try {
        return parse(withUnixLineEnds(decodeText(readFileSync(file))));
    } catch (error) {
        throw new Error(`${file}: ${messageOf(error)}`);
    }
}

function rolesOf({ groups }: Host): ServerRole[] {
    return roleGroups.filter(([, pattern]) => groups.some((name) => pattern.test(name))).map(([role]) => role);
}

function serverOf(host: Host, bastion: Host | undefined): Server {
    const destination = parseDestination(destinationOf(host));
    const extra = ["common_args", "extra_args"].flatMap((name) => splitWords(connectionValue(host, name) ?? ""));
    const jump = bastion === undefined || /proxy|-J/i.test(extra.join()) ? undefined : destinationOf(bastion);
    const keys = [host, ...(bastion === undefined ? [] : [bastion])].flatMap((each) =>
        flag("-i", connectionValue(each, "private_key_file")),
    );
    return {
        label: host.name,
        host: destination.host,
        flags: [...destination.flags, ...keys, ...extra, ...flag("-J", jump)],
        address: valueOf(host, "ip"),
        roles: rolesOf(host),
    };
}

function destinationOf(host: Host): string {
    const [user, name = host.name, port] = ["user", "host", "port"].map((each) => connectionValue(host, each));
    return `${user === undefined ? "" : `${user}@`}${name}${port === undefined ? "" : `:${port}`}`;
}

function connectionValue(host: Host, name: string): string | undefined {
    return valueOf(host, `ansible_ssh_${name}`) ?? valueOf(host, `ansible_${name}`);
}

/** Resolves templates that only name another variable. */
function valueOf(host: Host, name: string, within: readonly string[] = []): string | undefined {
    const value = host.variables[name] ?? "";
    if (value === "" || within.includes(name)) {
        return undefined;
    }
    const text = (typeof value === "string" ? value : JSON.stringify(value)).replaceAll(
        /\{\{\s*(\w+)\s*\}\}/g,
        (template, other: string) => valueOf(host, other, [...within, name]) ?? template,
    );
    if (/\{[{%"]|\$ANSIBLE_VAULT/.test(text)) {
        throw new Error(`--inventory: ${name} of ${host.name} is a template or encrypted; give its plain value`);
    }
    return text;
}
