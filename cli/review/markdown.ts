import type { Happening } from "./happenings";
import type { Review } from "./review";
import { consequences, sentence, summary, title } from "./text";

/** GitHub's limit for one comment in characters, less some room for text that a CI job adds. */
const sizeLimit = 65_536 - 1024;

/** Diffs are collapsed if together they have more lines than this. */
const openLines = 25;

/** The hidden first line of the pull request comment. A CI job uses it to find and update its earlier comment. */
function marker({ stack, cluster }: Review): string {
    return `<!-- pulumi-kubeadm review of ${stack}${cluster === undefined ? "" : `, cluster ${withoutMarkup(cluster)}`} -->`;
}

/** Formats the review as a pull request comment of at most `limit` characters. Sections that do not fit are omitted. */
export function markdown(review: Review, limit = sizeLimit): string {
    const head = [marker(review), `**${escaped(summary(review))}**`];
    const happens = review.happens.map((each, index) => `${index + 1}. ${listItem(each)}`).join("\n");
    const advice = review.advice.map((line) => `- advice: ${escaped(line)}`).join("\n");
    const isShort = review.documents.flatMap(({ diff }) => diff).length <= openLines;
    const documents = review.documents.map((change) =>
        [
            `<details${isShort ? " open" : ""}><summary>${escaped(title(change))}</summary>`,
            fenced("diff", change.diff),
            "</details>",
        ].join("\n\n"),
    );
    const lists = [happens, advice].filter((part) => part !== "");
    return joinWithinLimit([...head, ...errorBlocks(review.refused), ...lists, ...documents], limit);
}

function listItem(happening: Happening): string {
    const text = escaped(sentence(happening)).replace(/CANNOT BE UNDONE$/, "**$&**");
    return [text, ...consequences(happening).map(escaped)].join("<br>");
}

/**
 * Formats error messages as Markdown. Indented lines become list items, and other lines become paragraphs.
 * A code block is unsuitable: long lines would not wrap, which would hide the advice at the end of each message.
 */
function errorBlocks(lines: readonly string[]): string[] {
    const blocks: string[] = [];
    for (const line of lines) {
        const isItem = line.startsWith(" ");
        const follows = isItem && blocks.at(-1)?.startsWith("- ") === true;
        const text = `${isItem ? "- " : ""}${escaped(line.trim())}`;
        blocks.push(follows ? `${blocks.pop() ?? ""}\n${text}` : text);
    }
    return blocks;
}

/** Joins the Markdown sections that fit in `limit` characters, and adds a line saying how many were omitted. */
function joinWithinLimit(parts: readonly string[], limit: number): string {
    const left = (count: number): string =>
        `${count === 1 ? "1 part is" : `${count} parts are`} too long to show here; for the full review, run \`npm run review\`.`;
    const shown: string[] = [];
    let room = limit - left(parts.length).length - 2;
    for (const part of parts) {
        if (part.length + 2 <= room) {
            shown.push(part);
            room -= part.length + 2;
        }
    }
    const missing = parts.length - shown.length;
    return `${[...shown, ...(missing === 0 ? [] : [left(missing)])].join("\n\n")}\n`;
}

/** A code block whose fence is longer than any run of backticks in its content. */
function fenced(language: string, lines: readonly string[]): string {
    const longest = Math.max(2, ...lines.flatMap((line) => [...line.matchAll(/`+/g)].map(([run]) => run.length)));
    const fence = "`".repeat(longest + 1);
    return [`${fence}${language}`, ...lines, fence].join("\n");
}

/** What GitHub or GitLab would turn into a mention, or a reference to an issue, merge request or the like. */
const reference = /((?<![a-z\d])@[\w./-]+|(?:[#!%&$]|\bG[HL]-)\d+)/i;

/**
 * Escapes text so that it is not rendered as markup, a mention or a reference. The last two are found in the rendered
 * text, so entities do not prevent them, but code does. Unlike a zero-width space, it leaves copied text intact.
 */
function escaped(text: string): string {
    return (
        text
            .split(reference)
            .map((part, index) => (index % 2 === 0 ? withoutMarkup(part) : `<code>${withoutMarkup(part)}</code>`))
            .join("")
            // GitLab runs a line such as /close as a quick action.
            .replaceAll(/^\//gm, "&#47;")
    );
}

function withoutMarkup(text: string): string {
    return text
        .replaceAll("&", "&amp;")
        .replaceAll("<", "&lt;")
        .replaceAll(/[\\`*_[\]~|]/g, String.raw`\$&`)
        .replaceAll("#", "&#35;")
        .replaceAll("@", "&#64;");
}
