import type { RegistryLogins } from "../../config/values/registryLogins";
import type { HttpProxy } from "../machine/httpProxy";
import type { Value } from "../machine/script";

/**
 * Logins as containerd's settings, which it uses for their hosts alone. In TOML a text is quoted as in JSON. containerd 2.4 will
 * not have these settings any more.
 */
export function loginSettings(logins: RegistryLogins): string {
    return Object.entries(logins)
        .map(([host, { username, password }]) =>
            [
                `[plugins."io.containerd.cri.v1.images".registry.configs."${host}".auth]`,
                `username = ${JSON.stringify(username)}`,
                `password = ${JSON.stringify(password)}`,
            ].join("\n"),
        )
        .join("\n\n");
}

/** Values of containerd-settings.sh: settings of the cluster, of a pool, and of logins, each as TOML or empty. */
export function containerdValues(...settings: readonly string[]): Readonly<Record<string, Value>> {
    // The form of what the program gives containerd itself; without a version containerd takes it for its first one.
    return {
        CONTAINERD_SETTINGS: settings
            .filter((text) => text.trim() !== "")
            .map((text) => `version = 3\n${text.trimEnd()}`),
    };
}

/**
 * A proxy as systemd's EnvironmentFile; empty for none. Plugins of the pod network inherit it from containerd, and call the
 * `direct` hosts.
 */
export function proxyEnvironment(proxy: HttpProxy | undefined, direct: readonly string[]): string {
    return proxy === undefined
        ? ""
        : `HTTP_PROXY="${proxy.url}"\nHTTPS_PROXY="${proxy.url}"\nNO_PROXY="${[...proxy.exceptions, ...direct].join(",")}"`;
}
