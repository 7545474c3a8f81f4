import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { mockPulumi, valueOf } from "../support/mockPulumi";

const controlPlane = { name: "control-plane-1", role: "control-plane", address: "10.0.0.11" };
const workers = ["worker-1", "gpu-1"].map((name, index) => ({ name, role: "worker", address: `10.0.0.10${index}` }));

let runs = 0;

describe("the example app stack", () => {
    afterEach(() => {
        pulumi.runtime.setAllConfig({});
    });

    it("reads the API endpoint, the kubeconfig as a secret, and the workers of all pools", async () => {
        const read = await readFrom([controlPlane, ...workers]);

        assert.equal(await valueOf(read.apiServer), "https://10.0.0.5:6443");
        assert.deepEqual([await valueOf(read.kubeconfig), await pulumi.isSecret(read.kubeconfig)], ["config", true]);
        assert.deepEqual(await valueOf(read.workers), ["worker-1", "gpu-1"]);
        assert.deepEqual(await valueOf(read.workerAddresses), ["10.0.0.100", "10.0.0.101"]);
    });

    it("uses the control planes if there are no workers", async () => {
        const read = await readFrom([controlPlane]);

        assert.deepEqual(await valueOf(read.workers), ["control-plane-1"]);
        assert.deepEqual(await valueOf(read.workerAddresses), ["10.0.0.11"]);
    });
});

/** Reloads the module for a cluster with these nodes. */
async function readFrom(nodes: readonly unknown[]): Promise<typeof import("../../examples/app/cluster")> {
    const outputs = { kubeconfig: "config", controlPlaneEndpoint: "10.0.0.5:6443", nodes };
    await mockPulumi({ outputs: () => ({ outputs, secretOutputNames: ["kubeconfig"] }) });
    pulumi.runtime.setAllConfig({ "project:cluster": "organization/pulumi-kubeadm/dev" });
    // Node caches modules both by path and by URL.
    const path = require.resolve("../../examples/app/cluster");
    Reflect.deleteProperty(require.cache, path);
    runs += 1;
    return (await import(`${path}?run=${runs}`)) as typeof import("../../examples/app/cluster");
}
