import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packageRoot } from "../../base/packageRoot";

/** Every file of the repository, relative to its root. */
export const files = filesIn(".");
export const pages = files.filter((file) => file.endsWith(".md"));
/** The manual that the package ships. */
export const userPages = pages.filter((page) =>
    /^(README|SECURITY|CHANGELOG|docs\/(?!contributing\/)|examples\/(ci|clouds)\/)/.test(page),
);

export function textOf(file: string): string {
    return readFileSync(join(packageRoot, file), "utf8");
}

/** A place that a link or a message points to. `anchor` is empty for a whole file. */
export interface Target {
    readonly path: string;
    readonly anchor: string;
}

/** The links and images of a page that stay within the repository. */
export function linksOf(page: string, markdown = textOf(page)): Target[] {
    const prose = withoutCodeBlocks(markdown).replaceAll(/`[^`]*`/g, "");
    return [...prose.matchAll(/(?:\]\(|^\[[^\]]+\]: +)(?!https?:)([^\s)#]*)#?([^\s)]*)/gm)].map(
        ([, path = "", anchor = ""]) => ({ path: path === "" ? page : join(dirname(page), path), anchor }),
    );
}

/** The pages and sections that source code cites. */
export function citationsIn(source: string): Target[] {
    const citation =
        /(?:"([^"\n]+)" in )?(?<![\w/])((?:docs|offline|examples)\/[\w/-]+\.md)(?:#([\w-]+)|, "([^"\n]+)")?/g;
    return [...source.replaceAll('\\"', '"').matchAll(citation)].map(([, before, path = "", anchor, after]) => ({
        path,
        anchor: anchor ?? anchorOf(before ?? after ?? ""),
    }));
}

/** The anchors that GitHub gives a page's headings, and those that the page sets itself. */
export function anchorsIn(markdown: string): string[] {
    return [...withoutCodeBlocks(markdown).matchAll(/^#+ (.+)|<a (?:id|name)="([^"]+)"/gm)].map(
        ([, heading = "", id]) => id ?? anchorOf(heading),
    );
}

/** Whether the target is one of the files `among`, or a folder of them, and has the anchor. */
export function exists({ path, anchor }: Target, among: readonly string[] = files): boolean {
    const folder = join(path, "/");
    return anchor === ""
        ? among.some((file) => file === path || file.startsWith(folder))
        : among.includes(path) && anchorsIn(textOf(path)).includes(anchor);
}

function anchorOf(heading: string): string {
    return heading
        .toLowerCase()
        .replaceAll(/[^\w -]/g, "")
        .replaceAll(" ", "-");
}

function withoutCodeBlocks(markdown: string): string {
    return markdown.replaceAll(/^ *```.*?^ *```/gms, "");
}

function filesIn(folder: string): string[] {
    return readdirSync(join(packageRoot, folder), { withFileTypes: true })
        .filter(({ name }) => !name.startsWith(".") && !["node_modules", "dist"].includes(name))
        .flatMap((entry) => (entry.isDirectory() ? filesIn(join(folder, entry.name)) : [join(folder, entry.name)]));
}
