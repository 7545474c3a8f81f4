import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { run } from "./run";

/** What `npm pack --json` says of a package. */
export interface Tarball {
    readonly filename: string;
    readonly size: number;
    readonly files: readonly { readonly path: string }[];
}

const loading = `
    const loaded = require(process.argv[1]);
    for (const name of ["KubeadmCluster", "machineUserData"]) {
        if (typeof loaded[name] !== "function") {
            console.error("it does not export " + name);
            process.exitCode = 1;
        }
    }`;

/** Packs the working directory into a folder. */
export function pack(folder: string): Tarball {
    const text = run(["npm", "pack", "--json", "--pack-destination", folder], { failure: "npm cannot pack it" });
    return (JSON.parse(text) as [Tarball])[0];
}

/** Makes the folder of a tarball a project that has nothing else, and loads the package there; throws if it cannot. */
export function installAndLoad(folder: string, { filename }: Tarball, name: string): void {
    writeFileSync(join(folder, "package.json"), "{}");
    const flags = ["--ignore-scripts", "--no-audit", "--no-fund", "--loglevel=error"];
    run(["npm", "install", ...flags, `./${filename}`], { folder, failure: `${filename} does not install` });
    run([process.execPath, "--no-global-search-paths", "--eval", loading, name], {
        folder,
        failure: `${filename} installs, but does not load`,
    });
}
