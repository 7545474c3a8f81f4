import { host, mapOf, type Reader, textList, url } from "./readers";

/** Mirror URLs by registry. */
export type RegistryMirrors = Readonly<Record<string, readonly string[]>>;

/** Parses a map such as `{docker.io: [https://mirror.example.com]}`. */
export const registryMirrors: Reader<RegistryMirrors> = (value) =>
    Object.fromEntries(
        Object.entries(mapOf(textList)(value)).map(([registry, urls]) => [
            host(registry),
            urls.map((each) => url(each).replace(/^(\w+:\/\/[^/]+)\/$/, "$1")),
        ]),
    );
