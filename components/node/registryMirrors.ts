import { allOthers } from "../../config/rules/registryMirrors";
import type { RegistryCas } from "../../config/values/registryCas";
import type { RegistryMirrors } from "../../config/values/registryMirrors";
import type { Value } from "../machine/script";

/**
 * containerd's `hosts.toml` of a registry: each mirror is asked before it, in this order. A path is the root of the mirror's
 * API as it stands, `https://harbor.example.com/v2/proxy`.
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

/** Values of containerd.sh for mirrors and CAs. A registry that has a file for its CA alone keeps the mirrors of all others. */
export function mirrorValues(mirrors: RegistryMirrors, cas: RegistryCas = {}): Readonly<Record<string, Value>> {
    const registries = Object.keys({ ...mirrors, ...cas });
    const files = registries.map((registry) => {
        const pem = cas[registry];
        const own = pem === undefined ? "" : `${caLine(registry)}\ncertificates = '''\n${pem}'''\n\n`;
        return `${own}${hostsToml(mirrors[registry] ?? mirrors[allOthers] ?? [], cas)}`.trimEnd();
    });
    return { REGISTRIES: registries, REGISTRY_HOSTS: files };
}

/**
 * The file of a host holds its CA too: containerd passes over a field that it does not know, and over what is around a PEM. So
 * both change in one moment, and are checked and taken away together.
 */
function caLine(host: string): string {
    return `ca = "/etc/containerd/certs.d/${host}/hosts.toml"`;
}

function isAt(url: string, host: string): boolean {
    return new URL(url).origin === `https://${host.replace(/:443$/, "")}`;
}
