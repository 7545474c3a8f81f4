import type { YAMLError } from "yaml";

/** Common mistakes in YAML that was pasted from a web page or template, and the error message for each. */
const causes = [
    [/^```/, "is a Markdown code fence; remove it"],
    [/^[^#"']*\u00a0/, "contains a no-break space; use an ordinary space"],
    [/^\s*\{%/, "is a template directive; render the template first"],
] as const;

/** Describes a YAML syntax error in one line, without quoting the file, which may contain secrets. */
export function describeYamlError(text: string, { message, linePos }: YAMLError): string {
    const errorLine = linePos?.[0].line ?? 0;
    const lines = text.split("\n");
    // The parser may notice the problem one line early or late.
    for (const line of [errorLine, errorLine - 1, errorLine + 1]) {
        const [, cause] = causes.find(([pattern]) => pattern.test(lines[line - 1] ?? "")) ?? [];
        if (cause !== undefined) {
            return `line ${line} ${cause}`;
        }
    }
    return message.replace(/:?\n[^]*/, "");
}

/** Normalizes line ends. Go's YAML parsers accept a lone CR, and the package `yaml` does not. */
export function withUnixLineEnds(text: string): string {
    return text.replaceAll(/\r\n?/g, "\n");
}
