import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import * as esbuild from "esbuild";
import { bundle } from "../runInOnePiece";
import { run } from "./run";

/** The output of `npm pack --json` for one package. */
export interface Tarball {
    readonly filename: string;
    readonly size: number;
    readonly files: readonly { readonly path: string }[];
}

/**
 * Maps each entry point to its prebuilt bundle. The table is written to the tarball's package.json, where
 * scripts/runInOnePiece.js looks up which bundle to load.
 */
const bundles = {
    "components/index.ts": "dist/library.js",
    "index.ts": "dist/program.js",
    "cli/main.ts": "dist/cli.js",
    "policy/pack.ts": "dist/policy.js",
};

const loadCheck = `
    const loaded = require(process.argv[1]);
    for (const name of ["KubeadmCluster", "machineUserData"]) {
        if (typeof loaded[name] !== "function") {
            console.error("the package does not export " + name);
            process.exitCode = 1;
        }
    }`;

/** Lists the files that `npm pack` would include from a checkout. */
export function sourceFiles(checkout: string): string[] {
    return npmPack(checkout, "--dry-run").files.map(({ path }) => path);
}

/** Packs `sources` and the JavaScript bundles into a tarball in `destination`. Does not modify the checkout. */
export function buildTarball(checkout: string, sources: readonly string[], destination: string): Tarball {
    const copy = join(destination, "package");
    mkdirSync(join(copy, "dist"), { recursive: true });
    for (const file of sources) {
        cpSync(join(checkout, file), join(copy, file));
    }
    for (const [source, target] of Object.entries(bundles)) {
        writeFileSync(join(copy, target), bundle(esbuild, resolve(checkout, source)));
    }
    const manifest = JSON.parse(readFileSync(join(copy, "package.json"), "utf8")) as { files: readonly string[] };
    const built = { ...manifest, files: [...manifest.files, "dist"], bundles };
    writeFileSync(join(copy, "package.json"), `${JSON.stringify(built, undefined, 4)}\n`);
    const tarball = npmPack(copy, "--pack-destination", resolve(destination));
    rmSync(copy, { recursive: true });
    return tarball;
}

function npmPack(folder: string, ...flags: readonly string[]): Tarball {
    const text = run(["npm", "pack", "--json", ...flags], { folder, failure: "npm pack failed" });
    // npm prints a list up to version 11, and an object with the package's name as its key since version 12.
    return (Object.values(JSON.parse(text) as object) as [Tarball])[0];
}

/** Smoke-tests a tarball: installs it into an empty project in `folder`, then loads it. Throws if either step fails. */
export function installAndLoad(folder: string, { filename }: Tarball, name: string): void {
    writeFileSync(join(folder, "package.json"), "{}");
    const flags = ["--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
    run(["npm", "install", ...flags, `./${filename}`], { folder, failure: `${filename} does not install` });
    run([process.execPath, "--no-global-search-paths", "--eval", loadCheck, name], {
        folder,
        failure: `${filename} installs, but does not load`,
    });
}
