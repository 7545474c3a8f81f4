import { parse } from "yaml";
import { host, isMap, type Json, readEach, type Reader } from "./readers";

/** The credentials that containerd uses for a registry. */
export interface RegistryLogin {
    readonly username: string;
    readonly password: string;
}

/** Maps the host name of a registry or registry mirror to its credentials. */
export type RegistryLogins = Readonly<Record<string, RegistryLogin>>;

const example = "{harbor.example.com: {username: robot, password: PASSWORD}}";

/** Parses a JSON or YAML map of hosts to credentials. Errors never include the credentials. */
export const registryLogins: Reader<RegistryLogins> = (value) => {
    const given = typeof value === "string" ? parseAsStrings(value) : value;
    if (!isMap(given)) {
        throw new Error(`expected a map; for example ${example}`);
    }
    return Object.fromEntries(
        readEach(Object.entries(given), ([registry, login]) => [host(registry), loginOf(registry, login)]),
    );
};

function loginOf(registry: string, login: Json): RegistryLogin {
    const { username, password, ...others } = isMap(login) ? login : {};
    if (!isLine(username) || !isLine(password) || Object.keys(others).length > 0) {
        throw new Error(`${registry}: expected exactly the fields username and password; for example ${example}`);
    }
    return { username, password };
}

function isLine(value: Json | undefined): value is string {
    return typeof value === "string" && /^\P{Cc}+$/u.test(value);
}

/**
 * Parses YAML with every scalar as a string, so that a password such as 007 does not become the number 7. Returns null
 * if the YAML is invalid.
 */
export function parseAsStrings(text: string): Json {
    try {
        // The cast is safe: YAML's failsafe schema produces only strings, lists and maps.
        return parse(text, { schema: "failsafe", logLevel: "error" }) as Json;
    } catch {
        return null;
    }
}
