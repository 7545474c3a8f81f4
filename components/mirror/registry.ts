import type { ClusterConfig } from "../../config/clusterConfig";
import { type HttpResponse, request, isFound } from "./http";
import type { NeededImage } from "./needs";

/** A registry mirror with its CA and credentials. */
export interface Registry {
    /** The root of the registry's API, such as `https://harbor.example.com/v2/k8s`. */
    readonly api: URL;
    readonly ca: string | undefined;
    /** The registry credentials, as `user:password` in base64. Do not log them. */
    readonly login: string | undefined;
}

const accept = `Accept: ${[
    "application/vnd.oci.image.index.v1+json",
    "application/vnd.oci.image.manifest.v1+json",
    "application/vnd.docker.distribution.manifest.list.v2+json",
    "application/vnd.docker.distribution.manifest.v2+json",
].join(", ")}`;

/** Returns the API root, CA and credentials for a mirror URL from `registryMirrors`. */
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

/** Checks whether a mirror has an image, by requesting its manifest as containerd does. */
export async function hasImage(registry: Registry, image: NeededImage): Promise<boolean> {
    return isFound(await requestManifest(registry, image));
}

/** Whether an image appears to be missing from a mirror. */
export async function mayLackImage(registry: Registry, image: NeededImage): Promise<boolean> {
    const response = await requestManifest(registry, image);
    // For a repository that does not exist yet, Artifactory may answer 403, and Quay answers 401 despite a token.
    return response.status === 403 || (response.status === 401 && response.hasToken) || !isFound(response);
}

async function requestManifest(registry: Registry, image: NeededImage): Promise<HttpResponse & { hasToken: boolean }> {
    const url = `${registry.api.href}/${image.repository}/manifests/${image.digest ?? image.tag}?ns=${image.registry}`;
    const head = (headers: readonly string[]) =>
        request(url, { isHead: true, ca: registry.ca, headers: [accept, ...headers] });
    const first = await head([]);
    if (first.status !== 401) {
        return { ...first, hasToken: false };
    }
    const headers = await authorization(registry, first.text);
    return { ...(await head(headers)), hasToken: headers.some((header) => header.startsWith("Authorization: Bearer")) };
}

/**
 * The Authorization header for retrying a request after a 401: basic credentials, or a bearer token obtained with them.
 * https://distribution.github.io/distribution/spec/auth/token/
 */
async function authorization({ api, ca, login }: Registry, responseHeaders: string): Promise<string[]> {
    // Send no credentials if the request was redirected. The 401 response may then come from another server, which
    // could name any token server to receive the credentials.
    const basic = login === undefined || /^location:/im.test(responseHeaders) ? [] : [`Authorization: Basic ${login}`];
    const [, challenge = ""] = /^www-authenticate: *bearer (.*)/im.exec(responseHeaders) ?? [];
    const fields = new Map(
        [...challenge.matchAll(/(\w+)="([^"]*)"/g)].map(([, name = "", value = ""]) => [name, value]),
    );
    const realm = fields.get("realm");
    if (realm === undefined) {
        return basic;
    }
    const url = new URL(realm);
    if (url.protocol !== "https:" && url.protocol !== api.protocol) {
        throw new Error(
            `the registry's token server ${url.origin} does not use TLS, so no credentials were sent to it`,
        );
    }
    fields.delete("realm");
    fields.forEach((value, name) => {
        url.searchParams.set(name, value);
    });
    const { text } = await request(url.href, { ca, headers: basic });
    const [, token] = /"(?:access_)?token"\s*:\s*("[^"]+")/.exec(text) ?? [];
    return token === undefined ? [] : [`Authorization: Bearer ${String(JSON.parse(token))}`];
}
