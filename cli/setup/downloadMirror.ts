/* Downloads files and images into the local mirror, from their official sites or from the server at BASE_URL. */
import { chmodSync, existsSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { type Overrides, userPinned } from "../../base/overrides";
import type { Download } from "../../base/software";
import { checksumFile, publishedChecksum, readChecksums, sha256Of } from "../../components/mirror/checksums";
import { readIfPresent, variable } from "../stack/files";
import { capture } from "../stack/process";
import { withCacheLock } from "./cacheLock";
import { downloadFile, downloadText, urlOf, verifyChecksum, withoutLogin } from "./download";
import { addChecksums, checksumsIn, hasChecksum, imagePath, isOfflineBuild, localMirror } from "./mirrorFolder";
import { reportProgress, withProgress } from "./progress";
import { kubernetesSoftware, type Software } from "./softwareList";
import { downloadTarget } from "./system";

/** A file or an image archive in the mirror. `task` names its progress, and its estimate in costs.ts. */
type Item = { readonly task: string; readonly path: string } & (
    | { readonly file: Download<string>; readonly image?: undefined }
    | { readonly file?: undefined; readonly image: string }
);

/** The tasks that `downloadKubernetes` would run. */
export function planKubernetes(version: string, choices: readonly Overrides[]): string[] {
    return missingTasks(kubernetesItems(version, choices, true));
}

/** Downloads what machines need for a Kubernetes version. The mirror changes only once all of it is verified. */
export async function downloadKubernetes(
    version: string,
    choices: readonly Overrides[],
    withImages = true,
): Promise<void> {
    const name = `${version}-${downloadTarget().architecture}`;
    const origin = `${withoutLogin(variable("BASE_URL") ?? "official")}${withImages ? "" : " without images"}`;
    // The marker says where this version's files came from; see `mirror_is_complete` in scripts/mirror.sh.
    const marker = join(localMirror(), ".complete", name);
    const items = kubernetesItems(version, choices, withImages);
    // Check the files despite the marker, because an older release may have needed fewer of them.
    const work = missingTasks(items);
    if (work.length === 0 && [origin, "official"].includes(readIfPresent(marker).trim())) {
        return;
    }
    await withProgress(work, () =>
        withCacheLock(async () => {
            const staging = join(localMirror(), `.downloads-${name}`);
            const checksums = await stage(items, staging);
            rmSync(marker, { force: true });
            publish(checksums, staging);
            mkdirSync(dirname(marker), { recursive: true });
            writeFileSync(marker, `${origin}\n`);
        }),
    );
}

/** The tasks that `downloadAddons` would run. */
export async function planAddons(software: Software): Promise<string[]> {
    return (await outdated(itemsOf(software))).map(({ task }) => task);
}

/** Downloads what is missing or outdated. Each item is published at once, so that a failed run can be resumed. */
export async function downloadAddons(software: Software): Promise<void> {
    const items = await outdated(itemsOf(software));
    if (items.length === 0) {
        return;
    }
    const staging = join(localMirror(), ".downloads-addons");
    await withProgress(
        items.map(({ task }) => task),
        () =>
            withCacheLock(async () => {
                for (const item of items) {
                    publish(await stage([item], staging), staging);
                }
            }),
    );
}

function kubernetesItems(version: string, choices: readonly Overrides[], withImages: boolean): Item[] {
    const { files, images } = kubernetesSoftware(version, downloadTarget().architecture, choices);
    return itemsOf({ files, images: withImages ? images : [] });
}

function itemsOf({ files, images }: Software): Item[] {
    return [
        ...files.map((file) => ({ task: `download-${file.name}`, path: file.path, file })),
        ...images.map((image) => ({ task: `pull-${basename(image)}`, path: imagePath(image), image })),
    ];
}

function missingTasks(items: readonly Item[]): string[] {
    return items.filter(({ path }) => !existsSync(join(localMirror(), path))).map(({ task }) => task);
}

async function outdated(items: readonly Item[]): Promise<Item[]> {
    const current = await Promise.all(items.map(isCurrent));
    return items.filter((_, index) => current[index] !== true);
}

async function isCurrent(item: Item): Promise<boolean> {
    const [file, listed] = [join(localMirror(), item.path), checksumsIn(localMirror()).get(item.path)];
    if (listed === undefined || !existsSync(file)) {
        return false;
    }
    // A downloaded image is kept. One that was built offline may be outdated.
    const isOfficial =
        item.file === undefined
            ? !(await isOfflineBuild(file).catch(() => false))
            : listed === (item.file.sha256 ?? listed);
    return isOfficial || (trustsServer(item) && listed === (await checksumAtServer(item)));
}

/** Whether this is a chart or manifest, whose checksum the user or this project pins. */
function isAddonFile({ file }: Item): boolean {
    return file?.name.startsWith("addon-") === true;
}

/** The server at BASE_URL may have binaries that were built from source, so its checksums replace the official ones. */
function trustsServer(item: Item): boolean {
    return variable("BASE_URL") !== undefined && !isAddonFile(item) && item.file?.checksums !== userPinned;
}

async function checksumAtServer({ path }: Item): Promise<string | undefined> {
    return readChecksums(await downloadText(urlOf(checksumFile))).get(path);
}

/** Puts each item into `staging`, unless the mirror already has it. Returns their checksums by path. */
async function stage(items: readonly Item[], staging: string): Promise<Map<string, string>> {
    const checksums = new Map<string, string>();
    for (const item of items) {
        const staged = join(staging, item.path);
        mkdirSync(dirname(staged), { recursive: true });
        const sha256 =
            item.image === undefined || trustsServer(item)
                ? await download(item, staged)
                : await pull(item.task, item.image, staged);
        chmodSync(
            existsSync(staged) ? staged : join(localMirror(), item.path),
            item.image === undefined ? 0o755 : 0o644,
        );
        checksums.set(item.path, sha256);
        reportProgress(item.task, 100);
    }
    return checksums;
}

async function download(item: Item, staged: string): Promise<string> {
    const url = urlOf(item.path);
    const expected = await expectedChecksum(item);
    if (expected === undefined) {
        throw new Error(`no checksum was found for https://${item.path}; unverified files are not used`);
    }
    if (await hasChecksum(staged, expected)) {
        return expected;
    }
    if (await hasChecksum(join(localMirror(), item.path), expected)) {
        rmSync(staged, { force: true });
    } else if (isAddonFile(item)) {
        await downloadFile(item.task, url, staged, "check the URL, then run the same command again");
        const found = await sha256Of(staged);
        if (found !== expected) {
            throw new Error(
                `${withoutLogin(url)} failed verification: its sha256 is ${found}, but ${expected} is pinned`,
            );
        }
    } else {
        await downloadFile(item.task, url, staged);
        await verifyChecksum(url, staged, expected);
    }
    return expected;
}

async function expectedChecksum(item: Item): Promise<string | undefined> {
    if (item.file === undefined || trustsServer(item)) {
        return checksumAtServer(item);
    }
    return item.file.sha256 ?? publishedChecksum(await downloadText(urlOf(item.file.checksums)), item.path);
}

async function pull(task: string, image: string, staged: string): Promise<string> {
    reportProgress(task, "by-time", `pulling ${image}`);
    const pulled = await capture("docker", ["pull", "--quiet", image]);
    if (pulled.exitCode !== 0) {
        const registry = image.replace(/\/.*/, "").replace(/^docker\.io$/, "Docker Hub");
        throw new Error(
            `${image} could not be pulled from ${registry} (${pulled.stderr.trim()}); check that "docker pull ${image}" works, then run the same command again`,
        );
    }
    const saved = await capture("docker", ["save", "--output", staged, image]);
    if (saved.exitCode !== 0) {
        throw new Error(`${image} could not be saved as ${staged}: ${saved.stderr.trim()}`);
    }
    return sha256Of(staged);
}

function publish(checksums: ReadonlyMap<string, string>, staging: string): void {
    for (const path of [...checksums.keys()].filter((each) => existsSync(join(staging, each)))) {
        mkdirSync(dirname(join(localMirror(), path)), { recursive: true });
        renameSync(join(staging, path), join(localMirror(), path));
    }
    addChecksums(localMirror(), checksums);
    rmSync(staging, { recursive: true });
}
