import type { RegistryLogins } from "../../config/values/registryLogins";
import type { HttpProxy } from "../machine/httpProxy";
import type { Value } from "../machine/script";

/** The host from which containerd pulls Docker Hub's images, and therefore the key for Docker Hub credentials. */
const dockerHub = "registry-1.docker.io";
const dockerHubNames = [dockerHub, "docker.io", "index.docker.io", "registry.hub.docker.com", "hub.docker.com"];

/**
 * Renders registry credentials as `auth` sections of containerd's TOML configuration.
 * containerd 2.4 will drop support for these sections, so this must change before that upgrade.
 */
export function loginSettings(logins: RegistryLogins): string {
    const hubLogin = dockerHubNames.map((name) => logins[name]).find((login) => login !== undefined);
    return Object.entries(hubLogin === undefined ? logins : { ...logins, [dockerHub]: hubLogin })
        .map(([host, { username, password }]) =>
            [
                `[plugins."io.containerd.cri.v1.images".registry.configs."${host}".auth]`,
                // A JSON string is also a valid TOML string.
                `username = ${JSON.stringify(username)}`,
                `password = ${JSON.stringify(password)}`,
            ].join("\n"),
        )
        .join("\n\n");
}

/**
 * Builds the variables for containerd-settings.sh. Each argument is a TOML fragment: the cluster's settings, the pool's
 * settings or the registry credentials. Empty fragments are skipped.
 */
export function containerdValues(...settings: readonly string[]): Readonly<Record<string, Value>> {
    // Declare version 3, like the main config.toml. containerd treats a file without `version` as version 1.
    return {
        CONTAINERD_SETTINGS: settings
            .filter((text) => text.trim() !== "")
            .map((text) => `version = 3\n${text.trimEnd()}`),
    };
}

/**
 * containerd's proxy variables as a systemd EnvironmentFile; empty without a proxy. Adds `direct` (the API endpoint and
 * the node's address) to NO_PROXY. The CNI plugins inherit these variables, and must reach those hosts directly.
 */
export function proxyEnvironment(proxy: HttpProxy | undefined, direct: readonly string[]): string {
    return proxy === undefined
        ? ""
        : `HTTP_PROXY="${proxy.url}"\nHTTPS_PROXY="${proxy.url}"\nNO_PROXY="${[...proxy.exceptions, ...direct].join(",")}"`;
}
