import { defaultRegistry } from "../../config/rules/registryMirrors";
import type { RegistryCas } from "../../config/values/registryCas";
import type { RegistryMirrors } from "../../config/values/registryMirrors";
import type { Value } from "../machine/script";

/**
 * containerd's `hosts.toml` for a registry. containerd tries the mirrors in `urls` in order, then the registry itself.
 * A URL with a path, such as `https://harbor.example.com/v2/proxy`, is used unchanged as the mirror's API root.
 * https://github.com/containerd/containerd/blob/v2.3.0/docs/hosts.md
 */
export function hostsToml(urls: readonly string[], cas: RegistryCas = {}): string {
    return urls
        .map((url) =>
            [
                `[host."${url}"]`,
                'capabilities = ["pull", "resolve"]',
                ...(new URL(url).pathname === "/" ? [] : ["override_path = true"]),
                ...Object.keys(cas)
                    .filter((host) => isAt(url, host))
                    .slice(0, 1)
                    .map(caLine),
            ].join("\n"),
        )
        .join("\n\n");
}

/**
 * The variables for containerd.sh: the registry names, and the `hosts.toml` of each.
 * A registry with a custom CA needs its own `hosts.toml`, which containerd reads instead of the `_default` one. So the
 * `_default` mirrors are copied into that file, unless the registry has its own mirrors.
 */
export function mirrorValues(mirrors: RegistryMirrors, cas: RegistryCas = {}): Readonly<Record<string, Value>> {
    const registries = Object.keys({ ...mirrors, ...cas });
    const files = registries.map((registry) => {
        const pem = cas[registry];
        const own = pem === undefined ? "" : `${caLine(registry)}\ncertificates = '''\n${pem}'''\n\n`;
        return `${own}${hostsToml(mirrors[registry] ?? mirrors[defaultRegistry] ?? [], cas)}`.trimEnd();
    });
    return { REGISTRIES: registries, REGISTRY_HOSTS: files };
}

/**
 * The TOML line that makes containerd trust a registry's CA. The path points at `hosts.toml` on purpose: the CA
 * certificate is embedded in that file, and containerd ignores the text around a PEM block.
 */
function caLine(host: string): string {
    return `ca = "/etc/containerd/certs.d/${host}/hosts.toml"`;
}

function isAt(url: string, host: string): boolean {
    return new URL(url).origin === `https://${host.replace(/:443$/, "")}`;
}
