import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { checksumFile } from "../../../components/mirror/checksums";
import { imagePath, isIntact, isOfflineBuild } from "../../setup/mirrorFolder";
import type { NeededImage } from "../../../components/mirror/needs";
import { run, secretFile, withFolder } from "../../../components/mirror/programs";
import type { Registry } from "../../../components/mirror/registry";

export interface PushOptions {
    /** If set, images are read from the archives in this folder instead of being pulled from upstream. */
    readonly from?: string | undefined;
    /** A credentials file from `skopeo login` or `docker login`, used instead of the nodes' registry login. */
    readonly authfile?: string | undefined;
}

/** Pushes an image to the mirror registry, under the name that containerd will request. */
export async function pushImage(
    image: NeededImage,
    registry: Registry,
    { from, authfile }: PushOptions,
): Promise<void> {
    const { api, ca, login } = registry;
    await withFolder(async (folder) => {
        const archive = from === undefined ? undefined : await linkArchive(from, image, folder);
        if (archive !== undefined && image.name.includes("/traefik:") && (await isOfflineBuild(archive))) {
            throw new Error(
                "the --from folder has an older Traefik from an offline build, which lacks security fixes; replace it with scripts/download-mirror.sh --addons, or omit --from to pull the official image",
            );
        }
        const args = copyArguments(image, registry, { archive, authfile });
        if (ca !== undefined) {
            writeFileSync(join(folder, "ca.crt"), ca);
            args.unshift(`--dest-cert-dir=${folder}`);
        }
        await run("skopeo", ["copy", ...args], JSON.stringify({ auths: { [hostOf(api)]: { auth: login } } }));
    });
}

/**
 * The arguments of `skopeo copy`. Reads the image from `archive` if given, and otherwise from its upstream registry.
 */
export function copyArguments(
    image: NeededImage,
    { api, login }: Registry,
    { archive, authfile }: Partial<Record<"archive" | "authfile", string | undefined>>,
): string[] {
    const [, version, ...project] = api.pathname.split("/");
    if (version !== "v2") {
        throw new Error(
            `skopeo cannot push to ${api.href}, because the path of this registryMirrors URL does not begin with /v2; push with the registry's own tools`,
        );
    }
    const logins = authfile ?? (login === undefined ? undefined : secretFile);
    // skopeo takes a tag or a digest, not both.
    const source = `docker://${image.name.replace(/:[^:]+@/, "@")}`;
    return [
        "--retry-times=3",
        ...(logins === undefined ? [] : [`--dest-authfile=${logins}`]),
        // skopeo has no flag for plain HTTP; turning off TLS verification allows it.
        `--dest-tls-verify=${String(api.protocol === "https:")}`,
        ...(archive === undefined ? ["--all", "--preserve-digests", source] : [`docker-archive:${archive}`]),
        `docker://${[hostOf(api), ...project, image.repository].join("/")}:${image.tag}`,
    ];
}

/** The registry's host. A name without a dot gets an explicit port, or skopeo would read it as a Docker Hub account. */
function hostOf({ host, protocol }: URL): string {
    return /[.:]/.test(host) ? host : `${host}:${protocol === "https:" ? 443 : 80}`;
}

/**
 * Verifies an image archive and returns a symlink to it. The symlink is needed because the archive's name contains a
 * colon, which skopeo treats as the end of the path.
 */
async function linkArchive(from: string, { name }: NeededImage, folder: string): Promise<string> {
    const path = imagePath(name);
    if (!(await isIntact(from, path))) {
        throw new Error(`${path} in ${from} is missing, or does not match ${checksumFile}`);
    }
    const link = join(folder, "image.tar");
    symlinkSync(join(from, path), link);
    return link;
}
