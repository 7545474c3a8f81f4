import { maskCredentials } from "../../base/names";
import type { Architecture } from "../../base/software";
import type { ClusterConfig } from "../../config/clusterConfig";
import { messageOf } from "../../config/values/readers";
import { checksumFile, readChecksums } from "./checksums";
import { request, isFound } from "./http";
import { architecturesOf, neededFiles, type NeededImage, neededImages, usesFolder } from "./needs";
import { hasImage, registryAt } from "./registry";

/**
 * The result of the mirror check, which runs on the user's computer. Each line starts with the configuration key that
 * it concerns.
 */
export interface Findings {
    /** One line for each missing file or image. */
    readonly missing: readonly string[];
    /** One line for each server that could not be checked. */
    readonly unchecked: readonly string[];
}

const nothing: Findings = { missing: [], unchecked: [] };

/** Checks that the configured file mirror and registry mirrors have every file and image that the machines need. */
export async function checkMirrors(config: ClusterConfig, architectures?: readonly Architecture[]): Promise<Findings> {
    if (usesFolder(config)) {
        return nothing;
    }
    const [files, images] = await Promise.all([checkFiles(config, architectures), checkImages(config)]);
    const lines = images.missing.map(
        (image) => `${keyOf(image)}: ${image.pulledAs ?? image.name} is missing in ${image.mirrors.join(" and ")}`,
    );
    return { missing: [...files.missing, ...lines], unchecked: [...files.unchecked, ...images.unchecked] };
}

async function checkFiles(config: ClusterConfig, architectures?: readonly Architecture[]): Promise<Findings> {
    const { mirror } = config;
    if (mirror === undefined) {
        return nothing;
    }
    try {
        const list = await request(`${mirror}/${checksumFile}`);
        const listed = [...readChecksums(isFound(list) ? list.text : "").keys()];
        const lines = neededFiles(config, architectures ?? architecturesOf(config, listed)).map(async ({ path }) => {
            const answer = await request(`${mirror}/${path}`, { isHead: true });
            const line = `mirror: ${path} is missing in ${maskCredentials(mirror)}`;
            // Count a 403 as "missing": S3 returns 403 for a missing file if the caller may not list the bucket.
            // A file listed in SHA256SUMS should exist, so its 403 is reported as an access error instead.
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

/** Checks the registry mirrors. An image counts as missing only if every one of its mirrors reports it missing. */
async function checkImages(config: ClusterConfig): Promise<{ missing: NeededImage[]; unchecked: string[] }> {
    const images = neededImages(config).filter(({ mirrors }) => mirrors.length > 0);
    const urls = [...new Set(images.flatMap(({ mirrors }) => mirrors))];
    const answers = await Promise.all(
        urls.map((url) =>
            checkRegistry(
                url,
                images.filter(({ mirrors }) => mirrors.includes(url)),
                config,
            ),
        ),
    );
    return {
        missing: images.filter(
            (image) => answers.filter(({ missing }) => missing.includes(image)).length === image.mirrors.length,
        ),
        unchecked: answers.flatMap(({ unchecked }) => unchecked),
    };
}

async function checkRegistry(
    url: string,
    images: readonly NeededImage[],
    config: ClusterConfig,
): Promise<{ missing: NeededImage[]; unchecked: string[] }> {
    const has = (some: readonly NeededImage[]) =>
        Promise.all(some.map((image) => hasImage(registryAt(url, config), image)));
    try {
        // Check one image first: many parallel attempts with wrong credentials could lock the account.
        const found = [...(await has(images.slice(0, 1))), ...(await has(images.slice(1)))];
        return { missing: images.filter((_, index) => found[index] === false), unchecked: [] };
    } catch (error) {
        return { missing: [], unchecked: [`${keyOf(images[0])}: ${notChecked(url, error)}`] };
    }
}

function keyOf(image: NeededImage | undefined): string {
    return image?.pulledAs === undefined ? "registryMirrors" : "imageRepository";
}

function notChecked(url: string, error: unknown): string {
    return `${maskCredentials(url)} was not checked (${messageOf(error)}); the nodes might still be able to reach it`;
}
