import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import { bastionKeyOf } from "../../support/awsOutputs";
import { dualStackSubnets } from "../../support/dualStack";
import { hostsOf } from "../../support/hosts";
import { mockCluster } from "../../support/mockCluster";
import type { MockPulumi } from "../../support/mockPulumi";

const sysctls = { "vm.max_map_count": 262144 };
const nodes = ["control-plane-1", "worker-1"];
const ofHosts = { platform: "hosts", hosts: hostsOf(["load-balancer", ...nodes]), hostsKey: bastionKeyOf("none") };

describe("the sysctls step", () => {
    it("exists on every node, but only if sysctls is set", async () => {
        assert.deepEqual(
            await stepsOf(await mockCluster({ sysctls })),
            nodes.map((node) => `${node}-sysctls`),
        );
        assert.deepEqual(await stepsOf(await mockCluster({})), []);
    });

    it("reruns when parameters change and after each run of prepare, and is replaced only with its machine", async () => {
        const { inputs, options } = await (await mockCluster({ sysctls })).resource("worker-1-sysctls");

        assert.match(String(inputs.update), /bash -s -- update$/);
        assert.deepEqual(options.ignoreChanges, []);
        assert.deepEqual(inputs.triggers, ["stdout of machines-worker-1"]);
        const [, claim = ""] = /^REMOTE_SCRIPT='(.*)'$/m.exec(String(inputs.stdin)) ?? [];
        const script = gunzipSync(Buffer.from(claim, "base64")).toString();
        assert.match(script, /^PARAMETERS=\('vm\.max_map_count=262144'\)\nPREPARED='worker-1-prepare-id'$/m);
    });

    it("leaves names with globs to a step of their own", async () => {
        const engine = await mockCluster({ sysctls: { "net.ipv4.conf.lxc*.rp_filter": 0 } });
        const { options } = await engine.resource("worker-1-admit");

        assert.deepEqual(await stepsOf(engine), []);
        assert.ok(options.dependsOn.some((urn) => urn.endsWith("::worker-1-sysctls-globs")));
    });

    it("is created before pods start, and deleted after they are drained", async () => {
        const { options } = await (await mockCluster({ sysctls })).resource("worker-1-admit");

        assert.ok(options.dependsOn.some((urn) => urn.endsWith("::worker-1-sysctls")));
    });

    const beforeInit = [
        { title: "names", settings: { sysctls }, step: "sysctls" },
        { title: "globs", settings: { sysctls: { "net.ipv4.conf.*.rp_filter": 0 } }, step: "sysctls-globs" },
        { title: "the IPv6 forwarding of dual stack", settings: dualStackSubnets, step: "sysctls" },
    ];
    for (const { title, settings, step } of beforeInit) {
        it(`sets ${title} on the first control plane before kubeadm init`, async () => {
            const { options } = await (await mockCluster(settings)).resource("dev-init");

            assert.ok(options.dependsOn.some((urn) => urn.endsWith(`::control-plane-1-${step}`)));
        });
    }

    it("reverts nothing on a machine that is deleted, but does on one that is reset", async () => {
        const local = await (await mockCluster({ sysctls })).resource("worker-1-sysctls");
        const onHosts = await (await mockCluster({ ...ofHosts, sysctls })).resource("worker-1-sysctls");

        assert.match(local.options.deletedWith, /::machines-worker-1$/);
        assert.equal(onHosts.options.deletedWith, "");
    });

    it("shows its parameters in the node's description", async () => {
        const { inputs } = await (await mockCluster({ sysctls })).resource("worker-pool");

        assert.deepEqual(inputs.sysctls, { "vm.max_map_count": "262144" });
    });
});

async function stepsOf(engine: MockPulumi): Promise<string[]> {
    return (await engine.resources()).map(({ name }) => name).filter((name) => name.endsWith("-sysctls"));
}
