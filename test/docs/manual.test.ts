import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { Command } from "commander";
import type { CommandDefinition } from "../../cli/stack/command";
import { files, textOf, userPages } from "./pages";

/** Counts as `wc -w` does. */
function wordsOf(pages: readonly string[]): number {
    return pages.flatMap((page) => textOf(page).match(/\S+/g) ?? []).length;
}

const definitions = files
    .filter((file) => /^cli\/commands\/\w+\/command\.ts$/.test(file))
    .flatMap((file) => Object.entries(createRequire(__filename)(`../../${file}`) as Record<string, CommandDefinition>))
    .flatMap(([name, definition]) => (name.endsWith("Command") ? [definition] : []));

/** Flags that a command does not declare: those of cli/main.ts, and those that `up` passes to Pulumi. */
const commonFlags = ["--stack", "--cwd", "--cluster", "--help"];
const pulumiFlags = ["--replace", "--continue-on-error", "--plan", "--suppress-progress"];

function isAccepted(line: string): boolean {
    const name = line.split(" ")[0];
    const definition = definitions.find((each) => each.name === name);
    if (definition === undefined || name === "pulumi" || name === "kubectl") {
        return definition !== undefined;
    }
    const command = new Command();
    definition.configure(command);
    const known = [...command.options.map(({ long }) => long), ...commonFlags, ...(name === "up" ? pulumiFlags : [])];
    return (line.match(/--[a-z][\w-]+/g) ?? []).every((flag) => known.includes(flag));
}

describe("the pages for users", () => {
    it("have at most 30,000 words, and the README 800", () => {
        assert.ok(wordsOf(userPages) <= 30_000, `${wordsOf(userPages)} words`);
        assert.ok(wordsOf(["README.md"]) <= 800, `${wordsOf(["README.md"])} words`);
    });

    it("use npm scripts only in the quick start, the list of aliases, and the changelog", () => {
        const using = userPages.filter((page) => /\bnpm\s+(start|stop|run)\b/.test(textOf(page)));

        assert.deepEqual(
            using.filter((page) => !["README.md", "docs/commands.md", "CHANGELOG.md"].includes(page)),
            [],
        );
    });

    it("show only commands and flags that exist", () => {
        const names = definitions.map(({ name }) => name).join("|");
        const pattern = new RegExp(`(?<=npx pulumi-kubeadm |\`(?=(?:${names}) --))[a-z][^\`#|;\\n]*`, "g");
        const lines = userPages.flatMap((page) => textOf(page).match(pattern) ?? []);

        assert.ok(lines.length > 50, `found only ${lines.length}`);
        assert.deepEqual(
            lines.filter((line) => !isAccepted(line)),
            [],
        );
    });

    it("list every command", () => {
        const missing = definitions.filter(
            ({ name, isHidden }) =>
                isHidden !== true && !new RegExp(`^\\| \\[?\`${name}\\b`, "m").test(textOf("docs/commands.md")),
        );

        assert.deepEqual(
            missing.map(({ name }) => name),
            [],
        );
    });
});
