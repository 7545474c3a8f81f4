import type { ClusterConfig } from "../config/clusterConfig";
import { ask, isFound } from "./http";
import type { NeededImage } from "./needs";

/** A mirror of registries, with what opens it. */
export interface Registry {
    /** Root of its API: `https://harbor.example.com/v2/k8s`. */
    readonly api: URL;
    readonly ca: string | undefined;
    /** `user:password` in base64. Secret. */
    readonly login: string | undefined;
}

const accept = `Accept: ${[
    "application/vnd.oci.image.index.v1+json",
    "application/vnd.oci.image.manifest.v1+json",
    "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.docker.distribution.manifest.v2+json",
].join(", ")}`;

/** The mirror at a URL of `registryMirrors`. */
export function registryAt(url: string, { registryCas, registryLogins }: ClusterConfig): Registry {
    const api = new URL(url);
    api.pathname = api.pathname.replace(/\/+$/, "") || "/v2";
    const login = registryLogins[url.split("/")[2] ?? ""];
    return {
        api,
        ca: registryCas[api.host] ?? registryCas[`${api.host}:443`],
        login: login && Buffer.from(`${login.username}:${login.password}`).toString("base64"),
    };
}

/** Asks for the manifest of an image as containerd does. */
export async function hasImage(registry: Registry, image: NeededImage): Promise<boolean> {
    const url = `${registry.api.href}/${image.repository}/manifests/${image.digest ?? image.tag}?ns=${image.registry}`;
    const head = (headers: readonly string[]) =>
        ask(url, { isHead: true, ca: registry.ca, headers: [accept, ...headers] });
    const first = await head([]);
    return isFound(first.status === 401 ? await head(await authorization(registry, first.text)) : first);
}

/** The header that a refusal asks for: the login, or a token for it. https://distribution.github.io/distribution/spec/auth/token/ */
async function authorization({ api, ca, login }: Registry, refusal: string): Promise<string[]> {
    // A server that the mirror has passed the request on to does not get its login.
    const basic = login === undefined || /^location:/im.test(refusal) ? [] : [`Authorization: Basic ${login}`];
    const [, challenge = ""] = /^www-authenticate: *bearer (.*)/im.exec(refusal) ?? [];
    const fields = new Map(
        [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name = "", value = ""]) => [name, value]),
    );
    const realm = fields.get("realm");
    if (realm === undefined) {
        return basic;
    }
    const url = new URL(realm);
    if (url.protocol !== "https:" && url.protocol !== api.protocol) {
        throw new Error(`it asks for the login at ${url.origin}, without TLS`);
    }
    fields.delete("realm");
    fields.forEach((value, name) => {
        url.searchParams.set(name, value);
    });
    const { text } = await ask(url.href, { ca, headers: basic });
    const [, token] = /"(?:access_)?token"\s*:\s*("[^"]+")/.exec(text) ?? [];
    return token === undefined ? [] : [`Authorization: Bearer ${String(JSON.parse(token))}`];
}
