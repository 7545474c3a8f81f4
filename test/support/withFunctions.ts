import type { Script } from "../../components/machine/script";

/** Bash function bodies by function name. */
export type Functions = Readonly<Record<string, string>>;

/** Functions that do nothing. */
export function nothing(...names: readonly string[]): Functions {
    return Object.fromEntries(names.map((name) => [name, ":"]));
}

/** Overrides functions of a script that are irrelevant to a test. */
export function withFunctions(functions: Functions, script: Pick<Script, "render">): Pick<Script, "render"> {
    const names = Object.keys(functions);
    const text = names.map((name) => `${name}() { ${functions[name] ?? ""}; }\n`).join("");
    return {
        render: (values) => {
            const rendered = script.render(values);
            const missing = names.filter((name) => !rendered.includes(`\n${name}() {`));
            if (missing.length > 0 || !lastLine.test(rendered)) {
                throw new Error(`the script calls no main function, or lacks ${missing.join(", ")}`);
            }
            return rendered.replace(lastLine, (last) => `${text}${last}`);
        },
    };
}

const lastLine = /^main "\$@" <\/dev\/null\n$/m;
