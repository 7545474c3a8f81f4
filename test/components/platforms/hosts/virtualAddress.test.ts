import assert from "node:assert/strict";
import { createPlatform } from "../../../../components/platforms/platforms";
import type { Platform } from "../../../../components/platforms/platform";
import { neverRestored } from "../../../../components/changes/restores";
import { bastionKeyOf } from "../../../support/awsOutputs";
import { clusterOutputs } from "../../../support/clusterOutputs";
import { configOf, problemsOf } from "../../../support/configOf";
import { newData } from "../../../support/firstUpdate";
import { hostsOf } from "../../../support/hosts";
import { type MockPulumi, mockPulumi, valueOf } from "../../../support/mockPulumi";

const controlPlanes = ["control-plane-1", "control-plane-2", "control-plane-3"];
const small = {
    platform: "hosts",
    controlPlaneNodes: 3,
    workerNodes: 0,
    hostsKey: bastionKeyOf("none"),
    virtualAddress: "10.0.0.100",
};
const pair = hostsOf(["load-balancer", "load-balancer-2", ...controlPlanes]);
const alone = hostsOf(["admin", ...controlPlanes]);

describe("virtualAddress", () => {
    const good: { title: string; given: Record<string, unknown> }[] = [
        { title: "two load balancers", given: { hosts: pair } },
        { title: "control planes without a load balancer", given: { hosts: alone } },
        { title: "a DNS name as the endpoint", given: { hosts: alone, controlPlaneEndpoint: "api.example.com" } },
        { title: "the virtual IP as the endpoint", given: { hosts: pair, controlPlaneEndpoint: "10.0.0.100:6443" } },
    ];
    for (const { title, given } of good) {
        it(`accepts ${title}`, () => {
            assert.deepEqual(problemsOf({ ...small, ...given }), []);
        });
    }

    const example = "choose an unused address in their network, for example 10.0.0.10";
    const bad: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        {
            title: "a DNS name",
            given: { hosts: alone, virtualAddress: "api.example.com" },
            expected: [`virtualAddress: "api.example.com" is not an IPv4 address that machines can use; ${example}`],
        },
        {
            title: "a multicast address",
            given: { hosts: alone, virtualAddress: "224.0.0.18" },
            expected: [`virtualAddress: "224.0.0.18" is not an IPv4 address that machines can use; ${example}`],
        },
        {
            title: "the address of a machine",
            given: { hosts: pair, virtualAddress: "10.0.0.1" },
            expected: [
                'virtualAddress: 10.0.0.1 is already assigned to load-balancer in "hosts"; ' +
                    "choose an unused address, or give load-balancer a different one",
            ],
        },
        {
            title: "an address in the Service subnet",
            given: { hosts: pair, virtualAddress: "10.96.0.9" },
            expected: [
                "virtualAddress: 10.96.0.9 lies in serviceSubnet 10.96.0.0/12; choose an unused address in the machines' network",
            ],
        },
        {
            title: "a single load balancer",
            given: { hosts: hostsOf(["load-balancer", ...controlPlanes]) },
            expected: [
                'virtualAddress: failover is not possible with only one load-balancer; add load-balancer-2 to the "hosts" key, ' +
                    "or rename load-balancer to admin, " +
                    "so that the control planes share the virtual IP instead",
            ],
        },
        {
            title: "a second load balancer without the first",
            given: { hosts: hostsOf(["admin", "load-balancer-2", ...controlPlanes]) },
            expected: [
                "hosts: load-balancer-2 requires a first load balancer; add load-balancer, or remove load-balancer-2",
            ],
        },
        {
            title: "another address or port as the endpoint",
            given: { hosts: pair, controlPlaneEndpoint: "10.0.0.1:443" },
            expected: [
                "controlPlaneEndpoint: the virtual IP does not serve the API on port 443; use 6443",
                "controlPlaneEndpoint: 10.0.0.1 does not match virtualAddress 10.0.0.100; remove controlPlaneEndpoint, or use a DNS name that resolves to the virtual IP",
            ],
        },
        {
            title: "two load balancers without a virtual IP",
            given: { hosts: pair, virtualAddress: "" },
            expected: [
                "hosts: load-balancer-2 needs a virtual IP to share with load-balancer; set virtualAddress to an unused address, or remove load-balancer-2",
            ],
        },
    ];
    for (const { title, given, expected } of bad) {
        it(`refuses ${title}`, () => {
            assert.deepEqual(problemsOf({ ...small, ...given }), expected);
        });
    }
});

describe("the machines that share a virtual address", () => {
    const forms = [
        {
            title: "are the two load balancers, which check HAProxy's /health",
            hosts: pair,
            machines: ["load-balancer", "load-balancer-2"],
            health: "http://127.0.0.1:8404/health",
        },
        {
            title: "are the control planes, which check the API server's /readyz",
            hosts: alone,
            machines: controlPlanes,
            health: "https://127.0.0.1:6443/readyz",
        },
    ];
    for (const { title, hosts, machines, health } of forms) {
        it(title, async () => {
            const { engine, platform } = await made({ hosts });

            const shares = (await engine.resources()).filter(({ name }) => /^(load|control).*-address$/.test(name));
            assert.deepEqual(shares.map(({ name }) => name).sort(), machines.map((name) => `${name}-address`).sort());
            assert.ok(shares.every(({ inputs }) => JSON.stringify(inputs["triggers"]).includes(health)));
            assert.deepEqual(await valueOf(platform.endpoint), {
                forNodes: "10.0.0.100:6443",
                forOperator: "10.0.0.100:6443",
            });
        });
    }

    it("get the VRRP password in the secret stdin, not in the triggers", async () => {
        const { engine } = await made({ hosts: alone });

        const share = (await engine.resources()).find(({ name }) => name === "control-plane-1-address");
        assert.ok(share?.isSecret("stdin"));
        assert.match(JSON.stringify(share?.inputs["triggers"]), /auth_pass \\n/);
    });

    it("apply a new keepalived configuration before the old one is deleted", async () => {
        const { engine } = await made({ hosts: alone });

        const share = (await engine.resources()).find(({ name }) => name === "control-plane-1-address");
        assert.equal(share?.options.deleteBeforeReplace, false);
    });

    it("set up the address before any node is prepared, except the control planes of an existing cluster", async () => {
        const ways = [
            { given: { hosts: alone }, exists: false, expected: 4 },
            { given: { hosts: alone }, exists: true, expected: 1 },
            { given: { hosts: pair }, exists: true, expected: 3 },
        ];
        for (const { given, exists, expected } of ways) {
            const { platform } = await made(given, exists);

            assert.equal(platform.wayToEndpoint.length, expected);
        }
    });
});

async function made(
    given: Record<string, unknown>,
    exists = false,
): Promise<{ engine: MockPulumi; platform: Platform }> {
    const engine = await mockPulumi({ outputs: clusterOutputs });
    const records = { hosts: {}, generations: {}, restore: neverRestored, exists };
    const platform = await createPlatform(configOf({ ...small, ...given }), records, newData());
    await engine.resources();
    return { engine, platform };
}
