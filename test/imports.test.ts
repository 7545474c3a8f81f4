import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";

const clusterFolders = ["cluster", "workers", "node", "etcd", "loadBalancer", "addons", "pki"].map(
    (name) => `components/${name}/`,
);
/** Each layer imports only itself and the layers after it. A file belongs to the longest entry that matches its path. */
const layers = [
    ...["examples/", "offline/", "scripts/", "review/"],
    ...["cli/", "cli/commands/", "cli/health/", "cli/review/", "cli/setup/", "cli/stack/"],
    ...["policy/", "plugin/", "index.ts"],
    ...["components/", "components/kubeadmCluster/", "components/mirror/", "components/changes/", ...clusterFolders],
    ...["components/platforms/", "config/", "components/machine/", "base/"],
];
const withoutSource = ["docs", "test", "node_modules", "dist"];

function layerOf(path: string): string {
    return layers.filter((layer) => path.startsWith(layer)).sort((a, b) => b.length - a.length)[0] ?? "";
}

function mayImport(file: string, imported: string): boolean {
    const [from, to] = [layerOf(file), layerOf(imported)];
    if (to === "components/platforms/" && clusterFolders.includes(from)) {
        return imported === "components/platforms/platform.ts";
    }
    if (to === "components/platforms/" && from === "config/") {
        return imported.endsWith("/settings.ts");
    }
    // Platforms do not import each other, and neither do commands.
    const [own, other] = [file, imported].map(
        (path) => /^(components\/platforms|cli\/commands)\/\w+\//.exec(path)?.[0],
    );
    const isSibling = from === to && own !== undefined && other !== undefined && own !== other;
    return from !== "" && layers.indexOf(from) <= layers.indexOf(to) && !isSibling;
}

function importsOf(file: string): string[] {
    return [...readFileSync(file, "utf8").matchAll(/(?:from |import |import\(|require\()"(\.[^"]+)"/g)]
        .map(([, path = ""]) => join(dirname(file), path.replace(/\.js$/, "")))
        .flatMap((path) => [`${path}.ts`, `${path}/index.ts`, `${path}.d.ts`].filter((each) => existsSync(each)));
}

function sourceFiles(folder: string): string[] {
    return readdirSync(folder, { withFileTypes: true })
        .filter(({ name }) => !name.startsWith(".") && !withoutSource.includes(name))
        .flatMap((entry) => {
            const path = relative(".", join(folder, entry.name));
            return entry.isDirectory() ? sourceFiles(path) : path.endsWith(".ts") ? [path] : [];
        });
}

/** The import cycles among files, each as a chain. Imports of types count too. */
function cyclesOf(files: readonly string[], imports: (file: string) => readonly string[]): string[] {
    const done = new Set<string>();
    const visit = (file: string, chain: readonly string[]): string[] => {
        if (chain.includes(file)) {
            return [[...chain.slice(chain.indexOf(file)), file].join(" > ")];
        }
        const found = done.has(file) ? [] : imports(file).flatMap((next) => visit(next, [...chain, file]));
        done.add(file);
        return found;
    };
    return files.flatMap((file) => visit(file, []));
}

describe("imports", () => {
    const files = sourceFiles(".");

    it("follow the order of the layers, in every folder", () => {
        const wrong = files.flatMap((file) =>
            importsOf(file).flatMap((imported) => (mayImport(file, imported) ? [] : [`${file} imports ${imported}`])),
        );

        assert.deepEqual(wrong, [], `${wrong.join("\n")}\nmove what both need to a later one of: ${layers.join(" ")}`);
    });

    it("have no cycle", () => {
        assert.deepEqual(cyclesOf(files, importsOf), []);
    });

    it("would report a cycle", () => {
        assert.deepEqual(
            cyclesOf(["a"], (file) => [file === "a" ? "b" : "a"]),
            ["a > b > a"],
        );
    });

    for (const [file, imported] of [
        ["base/subnet.ts", "config/pools.ts"],
        ["components/node/node.ts", "components/platforms/aws/plan.ts"],
        ["config/keys.ts", "components/platforms/aws/rules.ts"],
        ["components/platforms/local/rules.ts", "components/platforms/hosts/settings.ts"],
        ["config/pools.ts", "test/support/configOf.ts"],
        ["cli/commands/reboot/plan.ts", "cli/commands/status/text.ts"],
        ["policy/rules.ts", "cli/stack/state.ts"],
        ["unlisted/file.ts", "base/names.ts"],
    ] as const) {
        it(`are refused from ${file} to ${imported}`, () => {
            assert.equal(mayImport(file, imported), false);
        });
    }
});
