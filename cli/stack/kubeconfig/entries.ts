/* Edits a stack's entries in the user's kubeconfigs. An extension marks them, so no other entry is ever changed. */
import { type Document, isMap, isSeq, type YAMLMap, YAMLSeq } from "yaml";
import { yamlDocument } from "../../../base/yamlDocument";
import { parseKubeconfig } from "./userFiles";

/** What a stack adds to a kubeconfig. */
export interface Entries {
    /** Identifies the stack and its cluster on this computer. */
    readonly owner: string;
    /** The preferred name of the cluster, the user and the context. */
    readonly name: string;
    readonly cluster: object;
    readonly user: object;
}

type Kind = "cluster" | "user" | "context";

/** Adds the entries to the first kubeconfig, or updates them where they are. Returns the name of their context. */
export function putEntries(documents: readonly [Document, ...Document[]], entries: Entries): string {
    const [first] = documents;
    const { owner } = entries;
    const name = unusedName(documents, entries.name);
    const extensions = [{ name: "pulumi-kubeadm", extension: { owner } }];
    const [cluster, user] = (["cluster", "user"] as const).map((kind) => {
        const entry = visible(documents, kind).find((each) => isOwned(each, kind, owner)) ?? add(first, kind, { name });
        entry.set(kind, nodeOf({ ...entries[kind], extensions }));
        return entry.get("name");
    });
    // An existing context keeps the name and the namespace that the user gave it.
    const context =
        visible(documents, "context").find((each) => connects(each, [cluster], [user])) ??
        add(first, "context", { name, context: { cluster, user } });
    return String(context.get("name"));
}

/** Whether any of the kubeconfigs has the owner's cluster. */
export function hasEntries(documents: readonly Document[], owner: string): boolean {
    return all(documents, "cluster").some((entry) => isOwned(entry, "cluster", owner));
}

/** Removes the owner's cluster and user, and their contexts. */
export function removeEntries(documents: readonly Document[], owner: string): void {
    for (const document of documents) {
        const remove = (kind: Kind, matches: (entry: YAMLMap) => boolean): unknown[] => {
            const [list, removed] = [document.get(`${kind}s`), all([document], kind).filter(matches)];
            if (isSeq(list)) {
                list.items = list.items.filter((entry) => !removed.some((each) => each === entry));
            }
            return removed.map((entry) => entry.get("name"));
        };
        const clusters = remove("cluster", (entry) => isOwned(entry, "cluster", owner));
        const users = remove("user", (entry) => isOwned(entry, "user", owner));
        const contexts = remove("context", (entry) => connects(entry, clusters, users));
        for (const each of documents.filter((other) => contexts.includes(other.get("current-context")))) {
            each.delete("current-context");
        }
    }
}

/** Leaves the owner's entries to the user, so that a later cluster of the same stack does not replace them. */
export function disownEntries(documents: readonly Document[], owner: string): void {
    for (const kind of ["cluster", "user"] as const) {
        for (const entry of all(documents, kind).filter((each) => isOwned(each, kind, owner))) {
            entry.deleteIn([kind, "extensions"]);
        }
    }
}

/** Makes a context the current one. The first kubeconfig that names one decides. */
export function selectContext([first]: readonly [Document, ...Document[]], name: string): void {
    first.set("current-context", nodeOf({ name }).get("name", true));
}

/** A name that no entry has, and to which no context refers. */
function unusedName(documents: readonly Document[], wanted: string): string {
    const taken = (["cluster", "user", "context"] as const)
        .flatMap((kind) => all(documents, kind))
        .flatMap((entry) => [entry.get("name"), entry.getIn(["context", "cluster"]), entry.getIn(["context", "user"])]);
    let name = wanted;
    for (let number = 2; taken.includes(name); number++) {
        name = `${wanted}-${number}`;
    }
    return name;
}

function all(documents: readonly Document[], kind: Kind): YAMLMap[] {
    return documents.flatMap((document) => mapsIn(document.get(`${kind}s`)));
}

/** Of several entries with one name, kubectl uses the first. */
function visible(documents: readonly Document[], kind: Kind): YAMLMap[] {
    const entries = all(documents, kind);
    const names = entries.map((entry) => entry.get("name"));
    return entries.filter((_, index) => names.indexOf(names[index]) === index);
}

function mapsIn(list: unknown): YAMLMap[] {
    return isSeq(list) ? list.items.filter(isMap) : [];
}

function isOwned(entry: YAMLMap, kind: Kind, owner: string): boolean {
    return mapsIn(entry.getIn([kind, "extensions"])).some((each) => each.getIn(["extension", "owner"]) === owner);
}

function connects(context: YAMLMap, clusters: readonly unknown[], users: readonly unknown[]): boolean {
    return (
        clusters.includes(context.getIn(["context", "cluster"])) && users.includes(context.getIn(["context", "user"]))
    );
}

function add(document: Document, kind: Kind, value: object): YAMLMap {
    const [existing, entry] = [document.get(`${kind}s`), nodeOf(value)];
    const list = isSeq(existing) && existing.items.length > 0 ? existing : new YAMLSeq();
    list.add(entry);
    document.set(`${kind}s`, list);
    return entry;
}

/** Goes through text, so that a name such as `no` gets its quotes. */
function nodeOf(value: object): YAMLMap {
    return parseKubeconfig(yamlDocument({ ...value })).contents as YAMLMap;
}
