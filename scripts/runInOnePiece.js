"use strict";
/* Runs a TypeScript entry point as one bundle. A release ships prebuilt bundles. A git clone builds them in memory. */
const { readFileSync } = require("node:fs");
const { join, relative } = require("node:path");

const root = join(__dirname, "..");
// Only a release's package.json lists prebuilt bundles. In a git clone, the current source is bundled on every run.
const { bundles = {} } = require("../package.json");

/**
 * Bundles and runs a TypeScript file. The bundle's exports become the exports of the calling module.
 * Example: `runInOnePiece(module, "main.ts")` runs main.ts from the calling module's folder.
 */
module.exports = function runInOnePiece(caller, entryPoint) {
    const source = join(caller.path, entryPoint);
    const prebuilt = bundles[relative(root, source)];
    if (prebuilt === undefined) {
        caller._compile(bundle(caller.require("esbuild"), source), caller.filename);
    } else {
        caller._compile(readFileSync(join(root, prebuilt), "utf8"), join(root, prebuilt));
    }
};

/** Returns the JavaScript of a source file and of its relative imports. Packages stay external. */
function bundle(esbuild, source) {
    const { outputFiles } = esbuild.buildSync({
        absWorkingDir: root,
        entryPoints: [source],
        bundle: true,
        platform: "node",
        target: "node20",
        packages: "external",
        write: false,
    });
    return outputFiles[0].text;
}

module.exports.bundle = bundle;
