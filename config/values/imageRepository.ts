import { isRegistry, maskCredentials } from "../../base/names";
import { type Json, word } from "./readers";

/** A component of a repository's path, as the OCI distribution specification defines it. */
const component = /^[a-z\d]+(([._]|__|-+)[a-z\d]+)*$/;

/** Parses an image repository, such as "example.com/k8s". As in containerd, "myorg" means "docker.io/myorg". */
export function imageRepository(value: Json): string {
    const parts = word(value).replace(/\/+$/, "").split("/");
    const [registry = "", ...path] = /[.:]|^localhost$/.test(parts[0] ?? "") ? parts : ["docker.io", ...parts];
    if (!isRegistry(registry.toLowerCase()) || !path.every((part) => component.test(part))) {
        throw new Error(
            `"${maskCredentials(word(value))}" is not an image repository; write a registry and a lower-case path, ` +
                "without scheme or tag, for example registry.example.com/kubernetes",
        );
    }
    return [registry.toLowerCase(), ...path].join("/");
}
