import assert from "node:assert/strict";
import { traefikFlags } from "../../../components/addons/traefikFlags";

describe("traefikFlags", () => {
    const args = { address: undefined, proxies: [], hasGatewayApi: false, drainSeconds: 8, flags: {} };

    for (const [title, given, pattern, expected] of [
        ["trusts no PROXY header without a load balancer", {}, /proxyProtocol/, []],
        [
            "trusts the load balancers",
            { proxies: ["10.0.0.6", "10.0.0.7"] },
            /web\.proxyProtocol\.trustedIPs/,
            ["10.0.0.6,10.0.0.7"],
        ],
        [
            "reports an address to both APIs",
            { address: "10.0.0.5", hasGatewayApi: true },
            /\.ip=/,
            ["10.0.0.5", "10.0.0.5"],
        ],
        ["reports a DNS name", { address: "example.com" }, /\.hostname=/, ["example.com"]],
        ["overrides a flag in any letter case", { flags: { "LOG.Level": "DEBUG" } }, /log\.level/i, ["DEBUG"]],
        ["escapes variables", { flags: { a: "$(B)" } }, /^--a=/, ["$$(B)"]],
    ] as const) {
        it(title, () => {
            const flags = traefikFlags({ ...args, ...given }).filter((flag) => pattern.test(flag));

            assert.deepEqual(
                flags.map((flag) => flag.split("=")[1]),
                expected,
            );
        });
    }
});
