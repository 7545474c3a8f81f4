import type { Keys } from "../../../config/key";
import { objectOf, refine } from "../../../config/values/objects";
import {
    host as hostName,
    mapOf,
    messageOf,
    oneOf,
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

/** An example entry of `hosts`, for error messages. */
export const hostExample = "{address: 10.0.0.11, hostKey: ssh-ed25519 AAAA...}";

const loginFields = { host: hostName, port: wholeNumber, user: word, hostKey: refine(text, hostKeyOf) };

const machine = objectOf(
    "a machine has",
    { address: word, ...loginFields, identity: word, ipv6Address: readIpv6 },
    { address: `for example ${hostExample}`, hostKey: `for example ${hostExample}` },
);

/** Parses the config key `hosts`, which maps machine names such as worker-1 to addresses and SSH settings. */
const hosts: Reader<Readonly<Record<string, HostSettings>>> = mapOf(
    refine(machine, ({ address, ipv6Address = "", user = "root", hostKey, identity = "", ...hostAndPort }) => ({
        address,
        ...(ipv6Address === "" ? {} : { ipv6Address }),
        ...hostAndPort,
        user,
        hostKey,
        ...(identity === "" ? {} : { identity: identity.replace(/\s+/g, " ") }),
    })),
);

/** The user's own SSH jump host. The stack never changes it. */
export type JumpHost = Required<Pick<HostSettings, "host" | "port" | "user" | "hostKey">>;

const jumpHostExample = "{host: jump.example.com, user: ops, hostKey: ssh-ed25519 AAAA}";

const jumpHost: Reader<JumpHost> = refine(
    objectOf("a jump host has", loginFields, {
        host: `for example ${jumpHostExample}`,
        hostKey: `for example ${jumpHostExample}`,
    }),
    ({ host, port = 22, user = "root", hostKey }) => ({ host, port, user, hostKey }),
);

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
     * SSH private key for all machines in `hosts`. Set it with `pulumi config set --secret hostsKey < FILE`.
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
