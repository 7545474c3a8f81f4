import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import type { Architecture } from "../base/software";
import { checksumFile } from "./checksums";
import type { PushOptions } from "./pushImage";

export const help = `npm run mirror -- [OPTION...]

Adds what the configured versions need to the stack's mirrors, then checks them. Images go to the first of their
registryMirrors, with skopeo.

  --into FOLDER        where files go: the folder that the web server of the key mirror serves
  --from FOLDER        take all from a folder of scripts/download-mirror.sh, not from the vendors
  --architecture NAME  amd64 or arm64, of the files; may be given twice
  --authfile FILE      push with this file of skopeo login or docker login, not with registryLogins
  --check              only check

Exit codes: 0 nothing is missing, 1 something is missing, 2 something could not be checked or added.`;

/** What `npm run mirror` is asked for. */
export interface Options extends PushOptions {
    readonly into: string | undefined;
    readonly architectures: readonly Architecture[] | undefined;
    readonly onlyChecks: boolean;
}

/** Reads the arguments. Paths begin where npm was called. */
export function readOptions(args: string[]): Options {
    const word = { type: "string" } as const;
    const { values } = parseArgs({
        args,
        options: {
            into: word,
            from: word,
            authfile: word,
            architecture: { ...word, multiple: true },
            check: { type: "boolean" },
        },
    });
    const [into, from, authfile] = [values.into, values.from, values.authfile].map((path) =>
        path === undefined ? undefined : resolve(process.env["INIT_CWD"] ?? "", path),
    );
    const onlyChecks = values.check === true;
    if (onlyChecks && (into ?? from ?? authfile) !== undefined) {
        throw new Error("--check asks the servers and adds nothing; leave out --into, --from and --authfile");
    }
    if (from !== undefined && !existsSync(join(from, checksumFile))) {
        throw new Error(`--from: ${from} has no ${checksumFile}; give a folder of scripts/download-mirror.sh`);
    }
    if (authfile !== undefined && !existsSync(authfile)) {
        throw new Error(`--authfile: there is no ${authfile}; skopeo login --authfile FILE HOST writes one`);
    }
    return { into, from, authfile, onlyChecks, architectures: values.architecture?.map(architectureOf) };
}

function architectureOf(name: string): Architecture {
    if (!["amd64", "x86_64", "arm64", "aarch64"].includes(name)) {
        throw new Error(`--architecture: "${name}" is neither amd64 nor arm64`);
    }
    return name === "amd64" || name === "x86_64" ? "amd64" : "arm64";
}
