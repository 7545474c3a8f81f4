import { fromByteArray, IPv4 } from "ipaddr.js";
import { printable } from "./sshLog";

export interface NetworkRoute {
    readonly device: string;
    readonly cidr: string;
    /** Whether the route has no gateway. */
    readonly isOnLink: boolean;
}

/** What describe-server.sh found. */
export interface ServerFacts {
    /** The output of `uname -sm`. */
    readonly system: string;
    readonly sudoError: string | undefined;
    /** Why the server counts as being in use. */
    readonly used: string | undefined;
    readonly hasSystemd: boolean;
    readonly hasMachineId: boolean;
    readonly hasCgroupV2: boolean;
    readonly cpus: number;
    readonly memoryMebibytes: number;
    readonly diskMebibytes: number;
    readonly secondsAhead: number;
    /** The address at which sshd took the connection. */
    readonly sshAddress: string | undefined;
    /** Its IPv4 addresses, other than loopback and link-local ones. */
    readonly addresses: readonly string[];
    /** Its global IPv6 addresses, other than temporary ones. */
    readonly ipv6: readonly { readonly address: string; readonly device: string }[];
    readonly routes: readonly NetworkRoute[];
}

/** `now` is this computer's time, in milliseconds. */
export function parseFacts(output: string, now: number): ServerFacts {
    // A login script may have printed something first.
    const lines = output.slice(output.lastIndexOf("\nconnection ") + 1).split("\n");
    const all = (name: string): string[] =>
        lines.flatMap((line) => (line.startsWith(`${name} `) ? [line.slice(name.length).trim()] : []));
    const one = (name: string): string | undefined => all(name).map(printable).at(-1);
    const table = (name: string): string[][] => all(name).map((line) => line.split(/\s+/));
    const local = all("trie")
        .join("\n")
        .match(/\d+(\.\d+){3}(?=(\n\/.*)*\n\/32 host LOCAL)/g);
    return {
        system: one("system") ?? "",
        sudoError: one("sudo"),
        used: one("used"),
        hasSystemd: one("systemd") === "directory",
        hasMachineId: Boolean(one("machine-id")),
        hasCgroupV2: one("cgroup") === "cgroup2fs",
        cpus: Number(one("cpus")),
        memoryMebibytes: Math.floor(Number(table("memory")[0]?.[1]) / 1024),
        diskMebibytes: parseInt(one("disk") ?? ""),
        secondsAhead: Math.round(Number(one("time")) - now / 1000),
        sshAddress: table("connection")[0]?.[2],
        addresses: [...new Set(local)].filter((address) => !/^(127|169\.254)\./.test(address)),
        ipv6: table("ipv6")
            .filter(([, , , scope, flags = ""]) => scope === "00" && parseInt(flags, 16) % 2 === 0)
            .map(([hex = "", , , , , device = ""]) => ({ address: fromByteArray(bytesOf(hex)).toString(), device })),
        routes: table("route").slice(1).map(parseRoute),
    };
}

/** Parses the columns of a line of /proc/net/route, whose addresses are little-endian. */
function parseRoute([device = "", destination = "", gateway, , , , , mask = ""]: readonly string[]): NetworkRoute {
    const prefix = new IPv4(bytesOf(mask).reverse()).prefixLengthFromSubnetMask() ?? 32;
    const cidr = `${bytesOf(destination).reverse().join(".")}/${prefix}`;
    return { device, cidr, isOnLink: gateway === "00000000" && prefix > 0 };
}

function bytesOf(hex: string): number[] {
    return [...Buffer.from(hex, "hex")];
}
