import { unescape } from "node:querystring";
import { IPv4, IPv6 } from "ipaddr.js";
import { isHost } from "../../base/names";
import { host, readEach, type Reader, textList } from "./readers";

/**
 * Normalizes a proxy URL so that all tools parse it alike: explicit scheme and port, percent-encoded credentials.
 * Errors never include the credentials.
 */
export const httpProxy: Reader<string> = (value) => {
    const given = typeof value === "string" ? value.trim() : "";
    const [, scheme = "http", login, place = ""] = /^(?:(\w+):\/\/)?(?:(.*)@)?(.*?)\/?$/s.exec(given) ?? [];
    const protocol = scheme.toLowerCase();
    const [, name = "", port = protocol === "https" ? "443" : "80"] = /^([^:]+)(?::(\d+))?$/.exec(host(place)) ?? [];
    if (!["http", "https"].includes(protocol) || !isHost(name) || Number(port) < 1 || Number(port) > 65535) {
        throw new Error(
            "expected the URL of an HTTP proxy; for example http://proxy.example.com:3128 or " +
                "http://USER:PASSWORD@proxy.example.com:3128",
        );
    }
    return `${protocol}://${login === undefined ? "" : `${encoded(login)}@`}${name}:${port}`;
};

/** Parses NO_PROXY entries into the format that curl, apt and containerd all understand. */
export const noProxy: Reader<readonly string[]> = (value) =>
    readEach(
        textList(value).filter((entry) => entry !== ""),
        exception,
    );

function exception(given: string): string {
    const entry = host(given).replace(/^\*?\.|(?<=^[^:]+):\d+$/g, "");
    if (!isHost(entry) && !IPv4.isValidCIDRFourPartDecimal(entry) && !IPv6.isValid(entry) && !IPv6.isValidCIDR(entry)) {
        throw new Error(
            `"${given}" is not a name, an address or a CIDR; use a value such as example.com or 10.0.0.0/8`,
        );
    }
    return entry;
}

function encoded(login: string): string {
    const [user = "", ...password] = login.split(":");
    return [user, password.join(":")].map((part) => encodeURIComponent(unescape(part))).join(":");
}
