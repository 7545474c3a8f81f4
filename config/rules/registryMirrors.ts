import type { ClusterConfig } from "../clusterConfig";
import { isRegistry, repeated, maskCredentials } from "../../base/names";

/** containerd's fallback entry for all registries without mirrors of their own. */
export const defaultRegistry = "_default";
const mirrorUrl = /^https?:\/\/([\w.-]+|\[[\da-fA-F:]+\])(:\d{1,5})?(\/[\w.~/%+:,=-]+)?$/;

/** Checks that each registry is a host and each mirror is a URL without credentials. */
export function registryMirrorRules({ registryMirrors: mirrors }: ClusterConfig): string[] {
    return Object.entries(mirrors).flatMap(([registry, urls]) => [
        ...(registry === defaultRegistry || isRegistry(registry)
            ? []
            : [
                  `registryMirrors: "${registry}" is not a registry; use a host (such as docker.io) or ${defaultRegistry}`,
              ]),
        ...(urls.length === 0 ? [`registryMirrors: ${registry} has no URL; add one, or remove the entry`] : []),
        ...urls
            .filter((url) => !isMirror(url))
            .map(
                (url) =>
                    `registryMirrors: ${registry}: "${maskCredentials(url)}" is not a valid mirror URL; use one without credentials, ` +
                    "for example https://mirror.example.com",
            ),
        ...repeated(urls.filter(isMirror)).map(
            (url) => `registryMirrors: ${registry}: ${url} is given more than once; remove the duplicate`,
        ),
    ]);
}

/** Checks that each key of `registryCas` is a registry host, such as harbor.example.com. */
export function registryCaRules({ registryCas }: ClusterConfig): string[] {
    return Object.keys(registryCas)
        .filter((registry) => !isRegistry(registry))
        .map((registry) => `registryCas: "${registry}" is not a host; use a name such as harbor.example.com`);
}

function isMirror(url: string): boolean {
    return mirrorUrl.test(url) && URL.canParse(url);
}
