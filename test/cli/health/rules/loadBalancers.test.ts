import assert from "node:assert/strict";
import { findings } from "../../../support/findings";

const up = (name: string) => ({ name, state: "UP", check: "L7OK" });

describe("the health rule for load balancers", () => {
    it("reports an API server that receives no traffic", () => {
        const backends = [
            up("control-plane-1"),
            { name: "control-plane-2", state: "DOWN", check: "L4CON" },
            { name: "control-plane-3", state: "MAINT", check: "" },
        ];

        assert.deepEqual(findings({ machines: { "load-balancer": { backends } } }), [
            "wrong, load balancers, load-balancer: does not route to control-plane-2: DOWN, L4CON",
            "wrong, load balancers, load-balancer: does not route to control-plane-3: MAINT",
        ]);
    });

    it("does not report an API server that missed a check but still receives traffic", () => {
        const backends = [
            up("control-plane-1"),
            { name: "control-plane-2", state: "UP 1/2", check: "L7TOUT" },
            up("control-plane-3"),
        ];

        assert.deepEqual(findings({ machines: { "load-balancer": { backends } } }), []);
    });

    it("reports control planes without a backend, and backends that are not control planes", () => {
        const backends = [up("control-plane-1"), up("control-plane-2"), up("control-plane-4")];

        assert.deepEqual(findings({ machines: { "load-balancer": { backends } } }), [
            "wrong, load balancers, load-balancer: has no backend for the control plane control-plane-3",
            "wrong, load balancers, load-balancer: routes to control-plane-4, which is not a configured control plane",
        ]);
    });
});
