/* The INI and YAML syntax of Ansible's static inventories. Errors never quote a line, which may hold a password. */
import { parseDocument } from "yaml";
import { isObject } from "../../../base/isObject";
import { describeYamlError } from "../../../base/yamlInput";
import { splitWords } from "./server";

export type Variables = Record<string, unknown>;

interface Group {
    readonly hosts: Set<string>;
    readonly children: Set<string>;
    readonly variables: Variables;
}

export interface Inventory {
    readonly hosts: Map<string, Variables>;
    readonly groups: Map<string, Group>;
}

const mostHosts = 5000;

/** Parses either syntax. The first line tells which, since inventories often have no file extension. */
export function parseInventory(text: string): Inventory {
    const inventory: Inventory = { hosts: new Map(), groups: new Map() };
    const first = /^[ \t]*([^#;\s].*)/m.exec(text)?.[1] ?? "";
    const yaml = /^(---|%YAML|\{|\S+:(\s|$))/.test(first) ? parseVariables(text) : undefined;
    if (text.startsWith("#!") || text.startsWith("$ANSIBLE_VAULT") || typeof yaml?.["plugin"] === "string") {
        throw new Error("is dynamic or encrypted; use the output of ansible-inventory --list --yaml");
    }
    groupOf(inventory, "all");
    if (yaml === undefined) {
        addIni(inventory, text);
    }
    for (const [name, group] of Object.entries(yaml ?? {})) {
        addYamlGroup(inventory, name, group);
    }
    return inventory;
}

/** Parses a YAML map. */
export function parseVariables(text: string): Variables {
    const document = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: "error" });
    const [error] = document.errors;
    if (error !== undefined) {
        throw new Error(describeYamlError(text, error));
    }
    return asMap(document.toJS({ maxAliasCount: mostHosts }));
}

function addYamlGroup(inventory: Inventory, name: string, value: unknown): void {
    const { hosts, children, vars, hostvars, ...others } = asMap(value);
    const [unknown] = Object.keys(others);
    if (name !== "_meta" && unknown !== undefined) {
        throw new Error(`group ${name} has "${unknown}"; a group has only hosts, children and vars`);
    }
    const group = groupOf(inventory, name);
    Object.assign(group.variables, asMap(vars));
    // `ansible-inventory --list` prints the hosts' variables under _meta.hostvars.
    for (const [pattern, variables] of Object.entries(asMap(hosts ?? hostvars))) {
        addHosts(inventory, group, pattern, asMap(variables));
    }
    for (const [child, content] of Object.entries(asMap(children))) {
        group.children.add(child);
        addYamlGroup(inventory, child, content);
    }
}

/** A name, or a list of names, counts as a map without values. */
function asMap(value: unknown): Variables {
    if (typeof value === "string" || Array.isArray(value)) {
        return Object.fromEntries([value].flat().map((name) => [String(name), null]));
    }
    return isObject(value) ? value : {};
}

function addIni(inventory: Inventory, text: string): void {
    let [group, section] = [groupOf(inventory, "ungrouped"), "hosts"];
    for (const [index, line] of text
        .split("\n")
        .map((each) => each.trim())
        .entries()) {
        if (/^([#;]|$)/.test(line)) {
            continue;
        }
        const [, name, kind = "hosts"] = /^\[([^:\]\s]+)(?::(hosts|vars|children))?\]\s*([#;].*)?$/.exec(line) ?? [];
        const assignment = (word: string): [string, string] => {
            const [, key, value = ""] = /^([^=\s]+)\s*=\s*(.*)$/.exec(word) ?? [];
            if (key === undefined) {
                throw new Error(`line ${index + 1} has a variable that is not of the form name=value`);
            }
            return [key, value];
        };
        const [first = "", ...rest] = splitWords(line);
        if (name !== undefined) {
            [group, section] = [groupOf(inventory, name), kind];
        } else if (section === "vars") {
            const [key, value] = assignment(line);
            group.variables[key] = /^["']/.test(value) ? splitWords(value).join(" ") : value.replace(/\s+#.*/, "");
        } else if (!/^([\w.@+:-]|\[\w*:\w+(:\d+)?\])+$/.test(first) || /^\[.*\]$/.test(first)) {
            throw new Error(`line ${index + 1} is not a host, [group], [group:vars] or [group:children]`);
        } else if (section === "children") {
            group.children.add(first);
        } else {
            addHosts(inventory, group, first, Object.fromEntries(rest.map(assignment)));
        }
    }
}

function groupOf({ groups }: Inventory, name: string): Group {
    const group = groups.get(name) ?? { hosts: new Set(), children: new Set(), variables: {} };
    groups.set(name, group);
    return group;
}

function addHosts({ hosts }: Inventory, group: Group, pattern: string, variables: Variables): void {
    const [, names = pattern, port] = /^(.*):(\d+)$/.exec(pattern) ?? [];
    for (const name of expandRanges(names)) {
        group.hosts.add(name);
        hosts.set(name, { ...(port && { ansible_port: port }), ...hosts.get(name), ...variables });
    }
}

/** Expands `node[01:03]`, `node[a:c]` and `node[1:5:2]`. */
function expandRanges(pattern: string): string[] {
    const [range, head = "", from = "", to = "", step = "1", tail = ""] =
        /^(.*?)\[(\d*|[a-z]):(\d+|[a-z])(?::(\d+))?\](.*)$/i.exec(pattern) ?? [];
    if (range === undefined) {
        return [pattern];
    }
    const areLetters = /^\D\D$/.test(from + to);
    const [first, last] = areLetters ? [from.charCodeAt(0), to.charCodeAt(0)] : [Number(from), Number(to)];
    const [length, tails] = [Math.floor((last - first) / Number(step)) + 1, expandRanges(tail)];
    if (!(length >= 1 && length * tails.length <= mostHosts)) {
        throw new Error(`${pattern} is not a range of 1 to ${mostHosts} hosts; for example node[1:3]`);
    }
    return Array.from({ length }, (_, index) => first + index * Number(step))
        .map((value) => (areLetters ? String.fromCharCode(value) : String(value).padStart(from.length, "0")))
        .flatMap((middle) => tails.map((end) => head + middle + end));
}
