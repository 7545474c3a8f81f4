import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import program from "../../../index";
import { clusterOutputs } from "../../support/clusterOutputs";
import { mockPulumi, valueOf } from "../../support/mockPulumi";

describe("the adminOutputs setting", () => {
    const { stackTraceLimit } = Error;

    afterEach(() => {
        pulumi.runtime.setAllConfig({});
        Error.stackTraceLimit = stackTraceLimit;
    });

    it("leaves the named kubeconfigs as the only credentials", async () => {
        const { kubeconfigs, ...others } = await outputsWith(false, "0a");

        assert.doesNotMatch(Object.keys(others).join(), /kubeconfig|Key|access|Bucket/);
        assert.ok(kubeconfigs !== undefined && (await pulumi.isSecret(kubeconfigs)));
        assert.match((await valueOf(kubeconfigs))["shop"] ?? "", /namespace: "?first/);
    });

    it("hides nothing if Pulumi skips the component that would store the outputs", async () => {
        assert.ok("access" in (await outputsWith(false)));
    });

    it("passes hidden outputs on to the next update", async () => {
        const { etcdSnapshotsKey } = await outputsWith(true, "0a");

        assert.equal(await valueOf(pulumi.output(etcdSnapshotsKey)), "earlier");
    });
});

/** Runs the program on a state with hidden outputs. `hex` is the value of random ids. */
async function outputsWith(adminOutputs: boolean, hex?: string): ReturnType<typeof program> {
    const urn = "urn:pulumi:stack::project::kubeadm:index:HiddenOutputs::admin-outputs";
    const resources = { [urn]: { outputs: { etcdSnapshotsKey: "earlier" } } };
    const engine = await mockPulumi({
        outputs: (each) => ({ hex, ...clusterOutputs(each) }),
        results: ({ token }) => ({ outputs: token.endsWith("ResourceOutputs") ? resources : {} }),
    });
    pulumi.runtime.setAllConfig({
        "project:controlPlaneNodes": "1",
        "project:adminOutputs": String(adminOutputs),
        "project:kubeconfigs": JSON.stringify({ shop: { role: "edit", namespaces: ["first", "another"] } }),
    });
    const outputs = await program();
    await engine.resources();
    return outputs;
}
