import { isMap, isPair, isScalar, LineCounter, parseAllDocuments, visit } from "yaml";
import { stripProjectPrefix } from "./misread";
import { isKey } from "./readKeys";

/** A YAML key in Pulumi.<stack>.yaml, at any nesting level. */
interface Entry {
    readonly key: string;
    readonly line: number;
    /** The keys that this key is nested in, outermost first. */
    readonly parents: readonly string[];
    readonly isInFirstDocument: boolean;
}

/** These AWS provider settings have the same names as pulumi-kubeadm keys, but their `aws:` prefix is no mistake. */
const providerKeys = ["aws:httpProxy", "aws:noProxy"];

/** Reports keys of a stack file that Pulumi would silently ignore, each with its line and the fix. */
export function misplacedKeys(file: string, project: string): string[] {
    const entries = entriesOf(file);
    return entries.flatMap((entry) => {
        const problem = isInConfig(entry)
            ? (prefixProblem(entry, project) ?? duplicateProblem(entry, entries, project))
            : positionProblem(entry, project);
        return problem === undefined ? [] : [`line ${entry.line}: ${entry.key.trim()} ${problem}`];
    });
}

/** The project's keys in a stack file, without their prefix. */
export function keysIn(file: string, project: string): string[] {
    return entriesOf(file)
        .filter(isInConfig)
        .flatMap(({ key }) => stripProjectPrefix(key, project) ?? []);
}

function entriesOf(file: string): Entry[] {
    const lineCounter = new LineCounter();
    const entries: Entry[] = [];
    for (const [index, document] of parseAllDocuments(file, { lineCounter }).entries()) {
        visit(document, {
            Pair: (_, { key, value }, path) => {
                const parents = path.filter(isPair).map((parent) => String(parent.key));
                const { line } = lineCounter.linePos((isScalar(key) ? key.range?.[0] : undefined) ?? 0);
                entries.push({ key: String(key), line, parents, isInFirstDocument: index === 0 });
                // Do not report keys as misplaced inside YAML anchors, merge keys (`<<`) or `environment:` (Pulumi
                // ESC).
                const isAnchored = isMap(value) && value.anchor !== undefined && String(key) !== "config";
                return isAnchored || ["<<", "environment"].includes(String(key)) ? visit.SKIP : undefined;
            },
        });
    }
    return entries;
}

function isInConfig({ parents, isInFirstDocument }: Entry): boolean {
    return isInFirstDocument && parents.join() === "config";
}

function prefixProblem({ key }: Entry, project: string): string | undefined {
    const name = key.slice(key.lastIndexOf(":") + 1);
    return isKey(name) && stripProjectPrefix(key, project) === undefined && !providerKeys.includes(key)
        ? `has the wrong prefix, so it would be ignored; write ${project}:${name}`
        : undefined;
}

function duplicateProblem(entry: Entry, entries: readonly Entry[], project: string): string | undefined {
    const name = stripProjectPrefix(entry.key, project);
    const first = entries.find((each) => isInConfig(each) && stripProjectPrefix(each.key, project) === name);
    return name === undefined || first === undefined || first === entry
        ? undefined
        : `is already set in line ${first.line}; remove one of the two`;
}

function positionProblem({ key, parents, isInFirstDocument }: Entry, project: string): string | undefined {
    const [parent] = parents.slice(-1);
    const isSetting =
        parent === undefined || (parents.length === 1 && /^conf/i.test(parent))
            ? key.includes(":") || isKey(key.trim())
            : key.startsWith(`${project}:`);
    if (!isSetting) {
        return undefined;
    }
    if (!isInFirstDocument) {
        return 'comes after "---", where Pulumi ignores it; move it below the first "config:"';
    }
    if (key !== key.trimStart()) {
        return "is indented with no-break spaces, so Pulumi ignores it; use ordinary spaces";
    }
    return parent === undefined
        ? 'is outside "config:", where Pulumi ignores it; indent it below "config:"'
        : `is nested in "${parent}:", where it has no effect; put it directly below "config:"`;
}
