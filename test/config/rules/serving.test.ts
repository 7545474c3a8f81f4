import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";

describe("the keys of ingress", () => {
    for (const [given, expected] of [
        [{ ingress: "none", traefik: { replicas: 1 } }, /has no effect/],
        [{ workerTaints: ["a=b:NoSchedule"] }, /needs a node without taints/],
        [{ traefik: { replicas: "3" } }, /use 1 to 2/],
        [{ traefik: { flags: { "--entryPoints.web.address": ":81" } } }, /could break Traefik's ports/],
        [{ traefik: { maxConnections: 3001 } }, /maxconn 8002/],
        [{ haproxy: { sections: "listen web\n  bind *:80" } }, /is generated for Traefik/],
        [{ apiServerExtraArgs: { "service-node-port-range": "31000-32000" } }, /widen that range/],
        [{ localHttpPort: 16443 }, /already used as localApiPort/],
    ] as const) {
        it(`refuse ${JSON.stringify(given)}`, () => {
            assert.match(problemsOf({ ingress: "traefik", ...(given as object) }).join(), expected);
        });
    }
});

describe("loadBalancerAddresses", () => {
    for (const [given, expected] of [
        ["172.30.0.200, 172.30.0.208/28", ["172.30.0.200/32", "172.30.0.208/28"]],
        ["172.30.0.200 - 172.30.0.220", ["172.30.0.200-172.30.0.220"]],
        [[" 172.30.0.200–172.30.0.220 "], ["172.30.0.200-172.30.0.220"]],
    ] as const) {
        it(`reads ${JSON.stringify(given)}`, () => {
            assert.deepEqual(configOf({ loadBalancerAddresses: given }).loadBalancerAddresses, expected);
        });
    }

    for (const [given, expected] of [
        ["172.30.0.200-220", /not an IPv4 address/],
        ["172.30.0.200/24", /has host bits set/],
        ["172.30.0.220-172.30.0.200", /ends before/],
        ["10.0.0.1", /not within localSubnet/],
        ["172.30.0.102", /IP range for machines/],
        ["172.30.0.208/28,172.30.0.210", /an earlier entry/],
        ["172.30.0.240-172.30.0.254", /^loadBalancerAddresses: /],
    ] as const) {
        it(`refuses ${given}`, () => {
            assert.match(problemsOf({ loadBalancerAddresses: given }).join(), expected);
        });
    }
});
