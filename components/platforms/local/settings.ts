import type { Keys } from "../../../config/key";
import { trueOrFalse, wholeNumber, word } from "../../../config/values/readers";

/** The config keys of platform `local`. */
export const localKeys = {
    /** CIDR of the Docker network for platform `local`, /16 to /24. */
    localSubnet: {
        type: "IPv4 CIDR",
        read: word,
        default: "172.30.0.0/24",
        fixed: "determines the addresses of the machines",
    },
    /**
     * Localhost port that forwards to the API server on platforms `local` and `aws` (through a tunnel on `aws`). Prefer
     * a port below 32768, to avoid the ephemeral range. On `local`, changing it replaces the load balancer and briefly
     * interrupts the API.
     */
    localApiPort: { type: "number", read: wholeNumber, default: 16443 },
    /**
     * Whether the machines and pods of platform `local` reach what this computer reaches. It cannot change while the
     * cluster runs. See [local.md](local.md#internet-access).
     */
    localInternet: {
        type: "boolean",
        read: trueOrFalse,
        absent: "as the cluster runs, or `true` for a new cluster",
        example: "false",
    },
    /** Localhost port for HTTP ingress traffic on platform `local`. Changing it replaces the load balancer. */
    localHttpPort: { type: "number", read: wholeNumber, default: 18080 },
    /** Localhost port for HTTPS ingress traffic on platform `local`. Changing it replaces the load balancer. */
    localHttpsPort: { type: "number", read: wholeNumber, default: 18443 },
    /**
     * Number of load balancers on platform `local`: 1, or 2 that share a virtual IP. See
     * [local.md](local.md#two-load-balancers).
     */
    localLoadBalancers: { type: "number", read: wholeNumber, default: 1 },
    /**
     * Localhost port for SSH access on platform `local`. Set it if your computer cannot reach container IP addresses
     * directly. See [local.md](local.md#docker-desktop).
     */
    localSshPort: { type: "number", read: wholeNumber, absent: "none", example: "16022" },
} as const satisfies Keys;
