import { withoutLogin } from "../base/names";
import type { Architecture } from "../base/software";
import type { ClusterConfig } from "../config/clusterConfig";
import { messageOf } from "../config/values/readers";
import { checksumFile, readChecksums } from "./checksums";
import { ask, isFound } from "./http";
import { architecturesOf, neededFiles, type NeededImage, neededImages, usesFolder } from "./needs";
import { hasImage, registryAt } from "./registry";

/** What this computer has learnt of the mirrors. Each line begins with the key that it is about. */
export interface Findings {
    /** A line for each file or image. */
    readonly missing: readonly string[];
    /** A line for each server that did not say what it has. */
    readonly unchecked: readonly string[];
}

const nothing: Findings = { missing: [], unchecked: [] };

/** Asks the web server and the registries of a configuration for all that its machines need. */
export async function checkMirrors(config: ClusterConfig, architectures?: readonly Architecture[]): Promise<Findings> {
    if (usesFolder(config)) {
        return nothing;
    }
    const [files, images] = await Promise.all([checkFiles(config, architectures), checkImages(config)]);
    const lines = images.missing.map(
        ({ name, mirrors }) => `registryMirrors: ${name} is missing in ${mirrors.join(" and ")}`,
    );
    return { missing: [...files.missing, ...lines], unchecked: [...files.unchecked, ...images.unchecked] };
}

async function checkFiles(config: ClusterConfig, architectures?: readonly Architecture[]): Promise<Findings> {
    const { mirror } = config;
    if (mirror === undefined) {
        return nothing;
    }
    try {
        const list = await ask(`${mirror}/${checksumFile}`);
        const listed = [...readChecksums(isFound(list) ? list.text : "").keys()];
        const lines = neededFiles(config, architectures ?? architecturesOf(config, listed)).map(async ({ path }) => {
            const answer = await ask(`${mirror}/${path}`, { isHead: true });
            const line = `mirror: ${path} is missing in ${withoutLogin(mirror)}`;
            // A bucket that may not be listed says 403 of what it lacks.
            if ((answer.status === 403 && !listed.includes(path)) || !isFound(answer)) {
                return [line];
            }
            return listed.includes(path) ? [] : [`${line}/${checksumFile}`];
        });
        return { ...nothing, missing: (await Promise.all(lines)).flat() };
    } catch (error) {
        return { ...nothing, unchecked: [`mirror: ${notChecked(mirror, error)}`] };
    }
}

/** An image is missing when each of its mirrors has said so. */
export async function checkImages(config: ClusterConfig): Promise<{ missing: NeededImage[]; unchecked: string[] }> {
    const images = neededImages(config).filter(({ mirrors }) => mirrors.length > 0);
    const urls = [...new Set(images.flatMap(({ mirrors }) => mirrors))];
    const answers = await Promise.all(
        urls.map((url) =>
            lackedBy(
                url,
                images.filter(({ mirrors }) => mirrors.includes(url)),
                config,
            ),
        ),
    );
    return {
        missing: images.filter(
            (image) => answers.filter(({ lacked }) => lacked.includes(image)).length === image.mirrors.length,
        ),
        unchecked: answers.flatMap(({ unchecked }) => unchecked),
    };
}

async function lackedBy(
    url: string,
    images: readonly NeededImage[],
    config: ClusterConfig,
): Promise<{ lacked: NeededImage[]; unchecked: string[] }> {
    const has = (some: readonly NeededImage[]) =>
        Promise.all(some.map((image) => hasImage(registryAt(url, config), image)));
    try {
        // One goes first: many tries of a wrong login may lock the account.
        const found = [...(await has(images.slice(0, 1))), ...(await has(images.slice(1)))];
        return { lacked: images.filter((_, index) => found[index] === false), unchecked: [] };
    } catch (error) {
        return { lacked: [], unchecked: [`registryMirrors: ${notChecked(url, error)}`] };
    }
}

function notChecked(url: string, error: unknown): string {
    return `${withoutLogin(url)} was not checked (${messageOf(error)}); the machines may still reach it`;
}
