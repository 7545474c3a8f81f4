import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { buildSync } from "esbuild";
import { createSimulatedCluster } from "../../support/simulatedCluster";

const project = join(__dirname, "../../..");

/** Writes stand-ins for these plugins to the folder's `bin`. They are bundled, because each preview restarts them. */
export function makeStandIns(folder: string, plugins: readonly string[]): void {
    const standIn = join(folder, "standIn.js");
    buildSync({
        entryPoints: [join(__dirname, "standIn.ts")],
        outfile: standIn,
        bundle: true,
        platform: "node",
        packages: "external",
    });
    createSimulatedCluster(join(folder, "cluster"));
    for (const plugin of plugins) {
        const command = `cd '${project}' && NODE_PATH=node_modules exec node '${standIn}' ${plugin} "$@"`;
        writeFileSync(join(folder, "bin", `pulumi-resource-${plugin}`), `#!/bin/sh\n${command}\n`, { mode: 0o755 });
    }
}

/** The operations that the stand-ins logged: lines such as "make Instance machines-worker-1". */
export function standInLog(folder: string): string[] {
    return readFileSync(join(folder, "log"), "utf8")
        .split("\n")
        .filter((line) => line !== "");
}
