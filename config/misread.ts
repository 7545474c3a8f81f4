import { isMap, isScalar, isSeq, parseDocument, type Scalar } from "yaml";
import { takesNumber } from "./rules/extraArgs";

/**
 * Reports values that YAML silently changed by parsing them as numbers: 012 becomes 10, and the version 1.10 becomes
 * 1.1. The Pulumi engine passes on only the parsed number, so this function reads the original text from the stack
 * file.
 */
export function misreadNumbers(file: string, project: string, given: object): string[] {
    const { contents } = parseDocument(file);
    const typed = isMap(contents) ? contents.get("config") : undefined;
    return (isMap(typed) ? typed.items : []).flatMap(({ key, value }) => {
        const name = stripProjectPrefix(String(key), project);
        return name !== undefined && name in given ? problemsOf([name], value, fieldOf(given, name)) : [];
    });
}

/**
 * Strips the optional project prefix from a key of a stack file. Returns undefined for a key of another namespace, such
 * as a provider.
 */
export function stripProjectPrefix(key: string, project: string): string | undefined {
    const [, namespace = project, name] = /^(?:([^:]+):(?:config:)?)?([^:]+)$/.exec(key) ?? [];
    return namespace === project ? name : undefined;
}

/**
 * Parses a scalar as the Pulumi engine's Go YAML parser does: a 64-bit integer, a float, or undefined if it is not a
 * number.
 */
export function numberOf({ type, tag, source = "" }: Scalar): bigint | number | undefined {
    if (type !== "PLAIN" || tag !== undefined || source.startsWith("_")) {
        return undefined;
    }
    const plain = source.replaceAll("_", "");
    const [, sign, digits] = /^([+-]?)(0x[\da-f]+|0o?[0-7]+|0b[01]+|[1-9]\d*)$/i.exec(plain) ?? [];
    if (digits !== undefined) {
        const whole = BigInt(digits.replace(/^0(?=\d)/, "0o")) * (sign === "-" ? -1n : 1n);
        if (whole >= -(2n ** 63n) && whole < 2n ** 64n) {
            return whole;
        }
    }
    const isDecimal = /^[+-]?(\.\d+|\d+(\.\d*)?)(e[+-]?\d+)?$/i.test(plain);
    return isDecimal && Number.isFinite(Number(plain)) ? Number(plain) : undefined;
}

function problemsOf(path: readonly string[], node: unknown, value: unknown): string[] {
    const [key = "", flag = ""] = path;
    if (isMap(node)) {
        // A flag may be written as {name, value}, as in kubeadm's `extraArgs`. Treat it like `<name>: <value>`.
        if (path.length === 1 && key.endsWith("ExtraArgs") && node.has("name")) {
            return problemsOf([key, String(node.get("name"))], node.get("value", true), undefined);
        }
        return node.items.flatMap((item) =>
            problemsOf([...path, String(item.key)], item.value, fieldOf(value, String(item.key))),
        );
    }
    if (isSeq(node)) {
        return node.items.flatMap((item, index) => problemsOf(path, item, fieldOf(value, String(index))));
    }
    if (!isScalar(node)) {
        return [];
    }
    const { source = "" } = node;
    const read = String(numberOf(node) ?? source);
    const isNumber = typeof value === "number" || takesNumber(key, flag);
    return read === source || (isNumber && Number(source.replaceAll("_", "")) === Number(read))
        ? []
        : [`${path.join(": ")}: YAML reads ${source} as ${read}; write "${source}" in quotes, or write ${read}`];
}

function fieldOf(value: unknown, name: string): unknown {
    return typeof value === "object" && value !== null ? new Map(Object.entries(value)).get(name) : undefined;
}
