import {
    existsSync,
    lstatSync,
    mkdirSync,
    readdirSync,
    readlinkSync,
    renameSync,
    rmSync,
    statSync,
    symlinkSync,
    writeFileSync,
} from "node:fs";
import { delimiter, join } from "node:path";
import { cacheFolder, variable } from "./files";

/** Puts a folder first on the PATH of this process and its children. */
export function putOnPath(folder: string): void {
    process.env["PATH"] = [folder, process.env["PATH"]].join(delimiter);
}

export function isOnPath(program: string): boolean {
    return (variable("PATH") ?? "").split(delimiter).some((folder) => existsSync(join(folder, program)));
}

/** Puts the newest cached Pulumi CLI, if any, on PATH. Installs nothing. Returns whether `pulumi` can run. */
export function useInstalledPulumi(): boolean {
    const [downloads, builds] = [join(cacheFolder(), "online"), join(cacheFolder(), "offline", "toolchain")];
    const [newest] = [
        ...entriesOf(downloads).filter((folder) => folder.startsWith(join(downloads, "pulumi-"))),
        ...entriesOf(builds).map((folder) => join(folder, "bin")),
    ]
        .filter((folder) => existsSync(join(folder, "pulumi")))
        .sort((one, other) => statSync(other).mtimeMs - statSync(one).mtimeMs);
    if (newest !== undefined) {
        putOnPath(newest);
    }
    process.env["PULUMI_SKIP_UPDATE_CHECK"] = "1";
    return isOnPath("pulumi");
}

/**
 * Puts the locally built Pulumi plugins, if any, on PATH. Pulumi finds them there, so the user's PULUMI_HOME need not
 * be changed. The drawback is that Pulumi prints a warning for each of them.
 */
export function putBuiltPluginsOnPath(): void {
    const built = variable("PULUMI_KUBEADM_PLUGINS");
    (built === undefined ? [] : entriesOf(built)).forEach(putOnPath);
}

/**
 * With --offline, makes PULUMI_HOME/plugins a symlink to the locally built plugins. With --online, removes the link so
 * that Pulumi downloads the official plugins.
 */
export function linkBuiltPlugins(home: string): void {
    const [folder, built] = [join(home, "plugins"), variable("PULUMI_KUBEADM_PLUGINS")];
    const isLink = lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink() === true;
    if (built === undefined) {
        if (isLink && variable("PULUMI_KUBEADM_SOURCE") === "online") {
            rmSync(folder);
        }
    } else if (!isLink || readlinkSync(folder) !== built) {
        if (!isLink) {
            rmSync(folder, { recursive: true, force: true });
        }
        symlinkSync(built, `${folder}.${process.pid}`);
        renameSync(`${folder}.${process.pid}`, folder);
    }
}

/**
 * Stops Pulumi from logging every resource's inputs on each command. With 30 workers, this logging writes 24 MB and
 * takes a quarter of the run time. Pulumi has no setting for this, so its log folder is replaced with an empty file.
 */
export function disableCommandLogs(home: string): void {
    const logs = join(home, "logs");
    if (statSync(logs, { throwIfNoEntry: false })?.isFile() !== true) {
        rmSync(logs, { recursive: true, force: true });
        mkdirSync(home, { recursive: true });
        writeFileSync(logs, "");
    }
}

function entriesOf(folder: string): string[] {
    return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}
