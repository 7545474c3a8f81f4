import { isHost } from "../../base/names";
import { imageName } from "./imageName";
import { objectOf, refine } from "./objects";
import { host, type Json, quoted, readEach, type Reader, textMap, wholeNumber } from "./readers";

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

export const traefik: Reader<TraefikSettings> = refine(
    objectOf("the valid fields are", {
        replicas: positive,
        flags,
        image: imageName,
        address,
        maxConnections: positive,
    }),
    (given) => ({
        image: given.image,
        replicas: given.replicas,
        address: given.address,
        maxConnections: given.maxConnections ?? 2000,
        flags: given.flags ?? {},
    }),
);

function flags(value: Json): Record<string, string> {
    return Object.fromEntries(
        readEach(Object.entries(textMap(value)), ([given, text]) => {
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
