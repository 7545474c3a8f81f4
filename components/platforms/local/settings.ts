import type { Keys } from "../../../config/key";
import { wholeNumber, word } from "../../../config/values/readers";

/** The keys of platform local. */
export const localKeys = {
    /** Network of the machines of platform `local`, /16 to /24. */
    localSubnet: {
        type: "IPv4 CIDR",
        read: word,
        default: "172.30.0.0/24",
        fixed: "holds the addresses of the machines",
    },
    /**
     * Port of the API server on this computer's 127.0.0.1, or of a tunnel on platform `aws`; best below 32768, where
     * outgoing ports begin. On `local`, another one means another load balancer, and a moment without the API.
     */
    localApiPort: { type: "number", read: wholeNumber, default: 16443 },
    /**
     * 1, or 2 with an address that moves between them, on platform `local`. See
     * [local.md](local.md#two-load-balancers).
     */
    localLoadBalancers: { type: "number", read: wholeNumber, default: 1 },
    /**
     * Port on this computer's 127.0.0.1 over which machines of platform `local` are reached, where Docker does not route to
     * containers. See [local.md](local.md#docker-desktop).
     */
    localSshPort: { type: "number", read: wholeNumber, absent: "none", example: "16022" },
} as const satisfies Keys;
