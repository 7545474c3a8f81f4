import { isHost } from "../../base/names";
import { imageName } from "./imageName";
import { host, type Json, mapWith, optionalField, quoted, textMap, wholeNumber } from "./readers";

export interface TraefikSettings {
    readonly image: string | undefined;
    readonly replicas: number | undefined;
    /** The IP address or DNS name shown in the status of Ingresses and Gateways. */
    readonly address: string | undefined;
    /** The connection limit of the HAProxy in front of Traefik. It applies to ports 80 and 443 separately. */
    readonly maxConnections: number;
    /** Extra Traefik flags, named without leading dashes. */
    readonly flags: Readonly<Record<string, string>>;
}

export function traefik(value: Json): TraefikSettings {
    const fields = mapWith("the valid fields are", ["replicas", "flags", "image", "address", "maxConnections"], value);
    return {
        image: optionalField(fields, "image", imageName),
        replicas: optionalField(fields, "replicas", positive),
        address: optionalField(fields, "address", address),
        maxConnections: optionalField(fields, "maxConnections", positive) ?? 2000,
        flags: optionalField(fields, "flags", flags) ?? {},
    };
}

function flags(value: Json): Record<string, string> {
    return Object.fromEntries(
        Object.entries(textMap(value)).map(([given, text]) => {
            const name = given.trim().replace(/^--/, "");
            if (!/^[a-z][\w.[\]-]*$/i.test(name)) {
                throw new Error(`${quoted(given)} is not the name of a flag; use the form {log.level: DEBUG}`);
            }
            return [name, text];
        }),
    );
}

function address(value: Json): string {
    if (!isHost(host(value))) {
        throw new Error(
            `${quoted(value)} is neither an IPv4 address nor a DNS name; use a value such as apps.example.com`,
        );
    }
    return host(value);
}

function positive(value: Json): number {
    if (wholeNumber(value) === 0) {
        throw new Error("0 is too few; use 1 or more");
    }
    return wholeNumber(value);
}
