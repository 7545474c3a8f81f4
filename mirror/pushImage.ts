import { symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { checksumFile } from "./checksums";
import { isIntact } from "./fillFolder";
import type { NeededImage } from "./needs";
import { run, secretFile, withFolder } from "./programs";
import type { Registry } from "./registry";

export interface PushOptions {
    /** A mirror with archives of images, which stands for the vendors' registries. */
    readonly from?: string | undefined;
    /** A file of `skopeo login` or `docker login`, in place of the login that nodes have. */
    readonly authfile?: string | undefined;
}

/** Copies an image to where containerd asks a mirror for it. */
export async function pushImage(
    image: NeededImage,
    registry: Registry,
    { from, authfile }: PushOptions,
): Promise<void> {
    const { api, ca, login } = registry;
    await withFolder(async (folder) => {
        const archive = from === undefined ? undefined : linkArchive(from, image, folder);
        const args = copyArguments(image, registry, { archive, authfile });
        if (ca !== undefined) {
            writeFileSync(join(folder, "ca.crt"), ca);
            args.unshift(`--dest-cert-dir=${folder}`);
        }
        await run("skopeo", ["copy", ...args], JSON.stringify({ auths: { [hostOf(api)]: { auth: login } } }));
    });
}

/** Those of `skopeo copy`. From its vendor an image comes with all architectures, and keeps its digest. */
export function copyArguments(
    image: NeededImage,
    { api, login }: Registry,
    { archive, authfile }: Partial<Record<"archive" | "authfile", string | undefined>>,
): string[] {
    const [, version, ...project] = api.pathname.split("/");
    if (version !== "v2") {
        throw new Error(`the path of ${api.href} does not begin with /v2, so push it with that registry's own tools`);
    }
    const logins = authfile ?? (login === undefined ? undefined : secretFile);
    // skopeo takes a tag or a digest, not both.
    const source = `docker://${image.name.replace(/:[^:]+@/, "@")}`;
    return [
        "--retry-times=3",
        ...(logins === undefined ? [] : [`--dest-authfile=${logins}`]),
        // It has no other flag for a registry without TLS.
        `--dest-tls-verify=${String(api.protocol === "https:")}`,
        ...(archive === undefined ? ["--all", "--preserve-digests", source] : [`docker-archive:${archive}`]),
        `docker://${[hostOf(api), ...project, image.repository].join("/")}:${image.tag}`,
    ];
}

/** A name without a dot or a port would be taken for an account of Docker Hub. */
function hostOf({ host, protocol }: URL): string {
    return /[.:]/.test(host) ? host : `${host}:${protocol === "https:" ? 443 : 80}`;
}

/** A verified archive under another path: for skopeo a path ends at the colon of the tag. */
function linkArchive(from: string, { name }: NeededImage, folder: string): string {
    const path = `images/${name}.tar`;
    if (!isIntact(from, { path })) {
        throw new Error(`${from} has no ${path} that fits its ${checksumFile}`);
    }
    const link = join(folder, "image.tar");
    symlinkSync(join(from, path), link);
    return link;
}
