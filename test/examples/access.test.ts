import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import program from "../../examples/app/access";
import { type MockPulumi, mockPulumi, valueOf } from "../support/mockPulumi";

describe("the example of an access stack", () => {
    const open = { controlPlaneEndpoint: "10.0.0.5:6443", nodes: [], apps: {} };

    async function stack(entry: string): Promise<MockPulumi> {
        const secret = (value: unknown): object => ({
            [pulumi.runtime.specialSigKey]: pulumi.runtime.specialSecretSig,
            value,
        });
        const kubeconfigs = secret({ shop: secret("own"), blog: "other" });
        const outputs = { ...open, kubeconfig: secret("admin"), loginKey: secret("key"), kubeconfigs };
        const engine = await mockPulumi({ results: () => ({ outputs }) });
        pulumi.runtime.setAllConfig({ "project:cluster": "organization/pulumi-kubeadm/dev", "project:entry": entry });
        return engine;
    }

    afterEach(() => {
        pulumi.runtime.setAllConfig({});
    });

    it("publishes one kubeconfig as a secret, and stores no other", async () => {
        const engine = await stack("shop");

        const outputs = await program();

        assert.deepEqual(await valueOf(pulumi.output(outputs)), { ...open, kubeconfig: "own" });
        assert.ok(await pulumi.isSecret(pulumi.output(outputs["kubeconfig"])));
        assert.deepEqual(await engine.resources(), []);
    });

    it("refuses a name that the cluster does not have", async () => {
        await stack("gone");

        await assert.rejects(program(), /cannot read the kubeconfig gone/);
    });
});
