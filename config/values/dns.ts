import { IPv4, IPv6, parse } from "ipaddr.js";
import { isDnsSubdomain, repeated } from "../../base/names";
import { anyMap, host, type Json, readEach, readItem, textList } from "./readers";

/** The maximum number of upstream servers that CoreDNS's forward plugin accepts. */
const serverLimit = 15;

/** Splits a DNS server, written as `[dns://|tls://]address[:port]`, into address and port. */
export function serverParts(server: string): { address: string; port: number } {
    const rest = server.replace(/^(dns|tls):\/\//, "");
    const [, address = rest, port] = /^\[(.*:.*)\]:(\d+)$/.exec(rest) ?? /^([^:]*):(\d+)$/.exec(rest) ?? [];
    return { address, port: Number(port ?? (server.startsWith("tls:") ? 853 : 53)) };
}

/** Whether CoreDNS would find itself at the address of a valid server. */
export function isOwnPod(server: string): boolean {
    return ["loopback", "unspecified"].includes(parse(serverParts(server).address).range());
}

/** Parses a list of DNS servers. */
export function dnsServers(value: Json): readonly string[] {
    const servers = [...new Set(textList(value))];
    readEach(servers, (server) => {
        const { address, port } = serverParts(server);
        if (!(IPv4.isValidFourPartDecimal(address) || IPv6.isValid(address)) || port < 1 || port > 65535) {
            throw new Error(
                `${JSON.stringify(server)} is not an IP address with an optional port; use a value such as 10.0.0.2:5353`,
            );
        }
        if (port === 53 && isOwnPod(server)) {
            throw new Error(`${server} would point CoreDNS at its own pod; use an address that pods can reach`);
        }
    });
    if (servers.length > serverLimit) {
        throw new Error(`${servers.length} servers are too many for CoreDNS; use at most ${serverLimit}`);
    }
    return servers;
}

/** Parses a map from each domain to its DNS servers. */
export function dnsStubDomains(value: Json): Readonly<Record<string, readonly string[]>> {
    const entries = readEach(Object.entries(anyMap(value)), ([domain, given]) => {
        // Unlike host names, DNS zones may have underscores, as in _msdcs.example.com.
        if (!isDnsSubdomain(host(domain).replaceAll("_", "a"))) {
            const hint =
                domain === "."
                    ? "to forward all domains, use dnsUpstreams"
                    : "use a name such as corp.example.com (subdomains are included automatically)";
            throw new Error(`${JSON.stringify(domain)} is not a domain; ${hint}`);
        }
        const servers = readItem(domain, given, dnsServers);
        if (servers.length === 0) {
            throw new Error(`${domain} has no server; add one, or remove the entry`);
        }
        return [host(domain), servers] as const;
    });
    readEach(repeated(entries.map(([domain]) => domain)), (duplicate) => {
        throw new Error(`${duplicate} is given more than once; merge the entries`);
    });
    return Object.fromEntries(entries);
}
