import { createHash } from "node:crypto";
import { createReadStream, readFileSync, statSync } from "node:fs";
import { createServer, type Server } from "node:http";
import { basename, join } from "node:path";
import { pipeline } from "node:stream";

/**
 * An entry of manifest.json, in the format of `docker save`. `Config` and `Layers` hold file names. Each name must
 * start with the file's SHA-256, which the registry uses as the blob's digest.
 */
interface SavedImage {
    readonly Config: string;
    readonly RepoTags: readonly string[];
    readonly Layers: readonly string[];
}

interface Descriptor {
    readonly mediaType: string;
    readonly digest: string;
    readonly size: number;
}

type Content = Descriptor & ({ readonly file: string } | { readonly text: string });

const oci = "application/vnd.oci.image";

/** A read-only registry for the images in a folder. It looks up an image by the last path segment of its name. */
export function registryOf(folder: string): Server {
    const contents = contentsOf(folder);
    return createServer(({ url = "", method }, response) => {
        const [, name = "", reference = ""] = /([^/]+)\/(?:manifests|blobs)\/([^/?]+)/.exec(url) ?? [];
        const content = contents.get(reference) ?? contents.get(`${name}:${reference}`);
        if (content === undefined) {
            response.writeHead(404).end();
            return;
        }
        const { mediaType, digest, size } = content;
        response.writeHead(200, { "content-type": mediaType, "content-length": size, "docker-content-digest": digest });
        if (method === "HEAD") {
            response.end();
        } else if ("text" in content) {
            response.end(content.text);
        } else {
            pipeline(createReadStream(content.file), response, () => undefined);
        }
    });
}

/** Indexes the folder's blobs and image manifests by digest. Manifests are also indexed by `name:tag`. */
function contentsOf(folder: string): ReadonlyMap<string, Content> {
    const contents = new Map<string, Content>();
    const addBlob = (name: string, kind: string): Descriptor => {
        const file = join(folder, name);
        const blob = { mediaType: `${oci}.${kind}`, digest: `sha256:${name.slice(0, 64)}`, size: statSync(file).size };
        contents.set(blob.digest, { ...blob, file });
        return blob;
    };
    for (const image of JSON.parse(readFileSync(join(folder, "manifest.json"), "utf8")) as SavedImage[]) {
        const mediaType = `${oci}.manifest.v1+json`;
        const layers = image.Layers.map((layer) => addBlob(layer, "layer.v1.tar"));
        const config = addBlob(image.Config, "config.v1+json");
        const text = JSON.stringify({ schemaVersion: 2, mediaType, config, layers });
        const digest = `sha256:${createHash("sha256").update(text).digest("hex")}`;
        for (const key of [digest, ...image.RepoTags.map((name) => basename(name))]) {
            contents.set(key, { mediaType, digest, size: text.length, text });
        }
    }
    return contents;
}
