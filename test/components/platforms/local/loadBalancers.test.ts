import assert from "node:assert/strict";
import { effectLines } from "../../../support/effectLines";
import { type ClusterFacts, facts } from "../../../../components/changes/clusterFacts";
import { neverRestored } from "../../../../components/changes/restores";
import { validateUpdate } from "../../../../components/changes/updateRules";
import { configOf, problemsOf } from "../../../support/configOf";
import { mockCluster } from "../../../support/mockCluster";
import { stepOf } from "../../../support/steps";

const pair = { localLoadBalancers: 2 };
const overPort = { localSshPort: 16022 };

describe("load balancers of platform local", () => {
    for (const [given, expected] of [
        [pair, /^$/],
        [overPort, /^$/],
        [{ ...pair, replace: ["load-balancer-2"] }, /^$/],
        [{ replace: ["load-balancer-2"] }, /^replace: /],
        [{ localLoadBalancers: 3 }, /^localLoadBalancers: 3 is not supported; use 1 or 2$/],
        [
            { ...pair, ...overPort },
            /^localLoadBalancers: 2 cannot be combined with localSshPort, which sends all SSH through one load balancer/,
        ],
        [{ localSshPort: 16443 }, /^localSshPort: 16443 is already used as localApiPort/],
        [{ localSshPort: 70000 }, /^localSshPort: 70000 /],
    ] as const) {
        it(`are validated: ${JSON.stringify(given)}`, () => {
            assert.match(problemsOf(given).join("\n"), expected);
        });
    }

    for (const [title, before, after, expected] of [
        ["can scale from one to two", {}, pair, /^$/],
        [
            "cannot scale to two while a node is being removed",
            {},
            { ...pair, workerNodes: 1 },
            /^localLoadBalancers: .*worker-2/,
        ],
        ["cannot scale back to one", pair, {}, /^localLoadBalancers: cannot go from 2 load balancers to 1/],
        ["cannot change localSshPort", {}, overPort, /^localSshPort: cannot change from none to 16022/],
    ] as const) {
        it(title, () => {
            assert.match(validateUpdate(factsOf(before), factsOf(after)).join("\n"), expected);
        });
    }

    it("report that the API address moves to a newly added load-balancer-2", () => {
        assert.match(
            effectLines(factsOf({}), factsOf(pair)).join("\n"),
            /load-balancer-2: takes over the API server's IP from load-balancer as a virtual IP/,
        );
    });

    it("are ordered so that load-balancer-2 serves before load-balancer is created", async () => {
        const engine = await mockCluster(pair);

        const all = await engine.resources();
        const first = all.find(({ name, type }) => name === "machines-load-balancer" && type.endsWith(":Command"));
        for (const step of ["dev-load-balancer-2-haproxy", "load-balancer-2-address"]) {
            assert.ok(first?.options.dependsOn.includes((await engine.resource(step)).urn), step);
        }
    });

    it("act as the SSH jump host for other machines with localSshPort", async () => {
        const engine = await mockCluster(overPort);

        const { connection } = await stepOf(engine, "worker-1-prepare");
        const { host, proxy } = connection as { host: string; proxy: { host: string; port: number } };
        assert.deepEqual([host, proxy.host, proxy.port], ["172.30.0.101", "127.0.0.1", 16022]);
    });
});

function factsOf(given: Record<string, unknown>): ClusterFacts {
    return facts(configOf(given), "172.30.0.5:6443", {
        renewals: {},
        generations: {},
        restore: neverRestored,
        hosts: {},
    });
}
