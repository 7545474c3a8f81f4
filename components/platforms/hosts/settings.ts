import type { Keys } from "../../../config/key";
import {
    host as hostName,
    mapOf,
    mapWith,
    messageOf,
    oneOf,
    readItem,
    type Reader,
    text,
    trueOrFalse,
    wholeNumber,
    word,
} from "../../../config/values/readers";
import { hostKeyOf, privateKey } from "../../../config/values/ssh";
import { ipv6Address as readIpv6 } from "../../../config/values/subnets";

/** An existing machine. */
export interface HostSettings {
    /** IPv4 address at which the other machines reach this one. */
    readonly address: string;
    /** IPv6 address of a node in a dual-stack cluster. */
    readonly ipv6Address?: string;
    /** Name or address at which this computer reaches the machine. @default `address` */
    readonly host?: string;
    /** SSH port. @default 22 */
    readonly port?: number;
    /** SSH user, who needs passwordless sudo. @default root */
    readonly user: string;
    /** Public SSH host key: "ssh-ed25519 AAAA...". */
    readonly hostKey: string;
    /** Any string that changes when the server is rebuilt or replaced, such as the server id plus the image id. */
    readonly identity?: string;
}

const fields = ["address", "host", "port", "user", "hostKey", "identity", "ipv6Address"];
/** An example entry of `hosts`, for error messages. */
export const hostExample = "{address: 10.0.0.11, hostKey: ssh-ed25519 AAAA...}";

/** Parses the config key `hosts`, which maps machine names such as worker-1 to addresses and SSH settings. */
const hosts: Reader<Readonly<Record<string, HostSettings>>> = mapOf((value) => {
    const {
        address,
        ipv6Address = "",
        host,
        port,
        user,
        hostKey,
        identity = "",
    } = mapWith("a machine has", fields, value);
    if (address === undefined || hostKey === undefined) {
        throw new Error(`${address === undefined ? "address" : "hostKey"} is missing; for example ${hostExample}`);
    }
    const server = readItem("identity", identity, word).replace(/\s+/g, " ");
    return {
        address: readItem("address", address, word),
        ...(ipv6Address === "" ? {} : { ipv6Address: readItem("ipv6Address", ipv6Address, readIpv6) }),
        ...(host === undefined ? {} : { host: readItem("host", host, hostName) }),
        ...(port === undefined ? {} : { port: readItem("port", port, wholeNumber) }),
        user: user === undefined ? "root" : readItem("user", user, word),
        hostKey: readItem("hostKey", hostKey, (key) => hostKeyOf(text(key))),
        ...(server === "" ? {} : { identity: server }),
    };
});

/** The user's own SSH jump host. The stack never changes it. */
export type JumpHost = Required<Pick<HostSettings, "host" | "port" | "user" | "hostKey">>;

const jumpHostExample = "{host: jump.example.com, user: ops, hostKey: ssh-ed25519 AAAA}";

const jumpHost: Reader<JumpHost> = (value) => {
    const {
        host,
        port = 22,
        user = "root",
        hostKey,
    } = mapWith("a jump host has", ["host", "port", "user", "hostKey"], value);
    if (host === undefined || hostKey === undefined) {
        throw new Error(`${host === undefined ? "host" : "hostKey"} is missing; for example ${jumpHostExample}`);
    }
    return {
        host: readItem("host", host, hostName),
        port: readItem("port", port, wholeNumber),
        user: readItem("user", user, word),
        hostKey: readItem("hostKey", hostKey, (key) => hostKeyOf(text(key))),
    };
};

const bastion: Reader<"load-balancer" | "admin"> = (value) => {
    try {
        return oneOf(["load-balancer", "admin"] as const)(value);
    } catch (error) {
        throw new Error(`${messageOf(error)}; for your own jump host, set hostsJumpHost`, { cause: error });
    }
};

/** The config keys of platform `hosts`. */
export const hostsKeys = {
    /**
     * The existing machines to use on platform `hosts`, keyed by name. Each entry requires `address` and `hostKey`, and
     * may set `host`, `port`, `user`, `identity` and `ipv6Address`. See [hosts.md](hosts.md).
     */
    hosts: {
        type: "map",
        read: hosts,
        default: {},
        example: "{worker-1: {address: 10.0.0.21, hostKey: ssh-ed25519 AAAA}}",
    },
    /**
     * Virtual IP for the API server: an unused address in the machines' network. It fails over between `load-balancer`
     * and `load-balancer-2`, or between the control planes if `hosts` lists no load balancer.
     * See [hosts.md](hosts.md#an-address-that-moves).
     */
    virtualAddress: { type: "IPv4 address", read: word, absent: "none", example: "10.0.0.10" },
    /**
     * SSH private key for all machines in `hosts`. Set it with `npm run pulumi -- config set --secret hostsKey < FILE`.
     */
    hostsKey: { type: "text", read: privateKey, absent: "none", secret: true },
    /**
     * Whether to authenticate with your SSH agent instead of `hostsKey` on platform `hosts`. See
     * [hosts.md](hosts.md#log-in-with-an-ssh-agent).
     */
    hostsAgent: { type: "boolean", read: trueOrFalse, absent: "`false`", example: "true" },
    /**
     * The machine to use as the SSH jump host: `load-balancer` or `admin`. Set it if your computer cannot reach the
     * other machines in `hosts` directly.
     */
    hostsBastion: { type: "text", read: bastion, absent: "none", example: "load-balancer" },
    /**
     * Your own SSH jump host for all machines: `host`, `hostKey`, and optionally `user` and `port`. It must accept the
     * same key, and allow TCP forwarding.
     */
    hostsJumpHost: { type: "map", read: jumpHost, absent: "none", example: jumpHostExample },
} as const satisfies Keys;
