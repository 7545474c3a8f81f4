import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Architecture } from "../../../base/software";
import { checksumFile } from "../../../components/mirror/checksums";
import type { PushOptions } from "./pushImage";

/** The command-line options before validation. */
export interface GivenOptions {
    readonly into?: string;
    readonly from?: string;
    readonly authfile?: string;
    readonly architecture?: readonly string[];
    readonly check?: true;
}

/** The checked options, with absolute paths. */
export interface Options extends PushOptions {
    readonly into: string | undefined;
    readonly architectures: readonly Architecture[] | undefined;
    readonly onlyChecks: boolean;
}

/** Validates the options. Relative paths are resolved from the folder in which the user ran npm. */
export function readOptions(values: GivenOptions): Options {
    const [into, from, authfile] = [values.into, values.from, values.authfile].map((path) =>
        path === undefined ? undefined : resolve(process.env["INIT_CWD"] ?? "", path),
    );
    const onlyChecks = values.check === true;
    if (onlyChecks && (into ?? from ?? authfile) !== undefined) {
        throw new Error("--check only queries the mirrors and adds nothing; leave out --into, --from and --authfile");
    }
    if (from !== undefined && !existsSync(join(from, checksumFile))) {
        throw new Error(`--from: ${from} has no ${checksumFile}; give a folder filled by scripts/download-mirror.sh`);
    }
    if (authfile !== undefined && !existsSync(authfile)) {
        throw new Error(`--authfile: ${authfile} does not exist; create it with skopeo login --authfile FILE HOST`);
    }
    return { into, from, authfile, onlyChecks, architectures: values.architecture?.map(architectureOf) };
}

function architectureOf(name: string): Architecture {
    if (!["amd64", "x86_64", "arm64", "aarch64"].includes(name)) {
        throw new Error(`--architecture: "${name}" is neither amd64 nor arm64`);
    }
    return name === "amd64" || name === "x86_64" ? "amd64" : "arm64";
}
