import { parse } from "yaml";
import { host, isMap, type Json, type Reader } from "./readers";

/** Who containerd is for a registry. */
export interface RegistryLogin {
    readonly username: string;
    readonly password: string;
}

/** Logins by the host of the registry or mirror that they open. */
export type RegistryLogins = Readonly<Record<string, RegistryLogin>>;

const example = "{harbor.example.com: {username: robot, password: WORD}}";

/** A map of hosts to logins, as JSON or YAML. What is wrong with it is said without a word of it. */
export const registryLogins: Reader<RegistryLogins> = (value) => {
    const given = typeof value === "string" ? asTyped(value) : value;
    if (!isMap(given)) {
        throw new Error(`it is not a map; for example ${example}`);
    }
    return Object.fromEntries(
        Object.entries(given).map(([registry, login]) => [host(registry), loginOf(registry, login)]),
    );
};

function loginOf(registry: string, login: Json): RegistryLogin {
    const { username, password, ...others } = isMap(login) ? login : {};
    if (!isLine(username) || !isLine(password) || Object.keys(others).length > 0) {
        throw new Error(`${registry}: it has no username and password, and these alone; for example ${example}`);
    }
    return { username, password };
}

function isLine(value: Json | undefined): value is string {
    return typeof value === "string" && /^\P{Cc}+$/u.test(value);
}

/** Every value as it was typed: a password of digits stays as it is. */
export function asTyped(text: string): Json {
    try {
        // By this schema there are only texts, lists and maps.
        return parse(text, { schema: "failsafe", logLevel: "error" }) as Json;
    } catch {
        return null;
    }
}
