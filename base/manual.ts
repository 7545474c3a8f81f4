import { join, relative, sep } from "node:path";
import { packageRoot } from "./packageRoot";

/**
 * Messages cite pages by their paths in a clone. If the package is installed in node_modules, this turns them into
 * paths that can be opened from the folder `from`.
 */
export function withManualPaths(text: string, { root = packageRoot, from = process.cwd() } = {}): string {
    if (!root.split(sep).includes("node_modules")) {
        return text;
    }
    const folder = root.startsWith(from + sep) ? relative(from, root) : root;
    return text.replaceAll(/(?<=[ (])docs\/[\w/-]+\.md/g, (page) => join(folder, page));
}
