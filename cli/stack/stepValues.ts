import { gunzipSync } from "node:zlib";

/** The variables of a script that `Script.pack` packed, each as a list. Empty for any other value. */
export function stepValues(stdin: unknown): Readonly<Record<string, readonly string[]>> {
    if (typeof stdin !== "string" || !stdin.startsWith("H4sI")) {
        return {};
    }
    let text: string;
    try {
        text = gunzipSync(Buffer.from(stdin, "base64")).toString();
    } catch {
        return {};
    }
    const assignments = text.matchAll(/^([A-Z][A-Z0-9_]*)=\(?((?:'[^']*'|\\'| )+)\)?$/gm);
    return Object.fromEntries(
        [...assignments].map(([, name = "", words = ""]) => [
            name,
            (words.match(/(?:'[^']*'|\\')+/g) ?? []).map((word) => word.slice(1, -1).replaceAll("'\\''", "'")),
        ]),
    );
}
