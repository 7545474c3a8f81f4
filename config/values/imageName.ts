import { type Json, quoted, word } from "./readers";

/** Parses a tagged image name. Expands short names as containerd does: nginx:1 becomes docker.io/library/nginx:1. */
export function imageName(value: Json): string {
    const given = word(value);
    if (
        !/^([a-z0-9][a-z0-9.-]*:\d+\/)?[a-z0-9][\w.-]*(\/[a-z0-9][\w.-]*)*:\w[\w.-]*(@sha256:[0-9a-f]{64})?$/.test(
            given,
        )
    ) {
        throw new Error(`${quoted(value)} is not an image with a tag; use a name such as ghcr.io/example/app:v1.2.3`);
    }
    const full = /^([^/]*[.:][^/]*|localhost)\//.test(given) ? given : `docker.io/${given}`;
    return full.replace(/^docker\.io\/(?=[^/]+$)/, "docker.io/library/");
}
