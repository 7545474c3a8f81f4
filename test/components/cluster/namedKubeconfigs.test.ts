import assert from "node:assert/strict";
import { clusterOutputs } from "../../support/clusterOutputs";
import { mockCluster } from "../../support/mockCluster";

describe("named kubeconfigs", () => {
    it("add no resource if `kubeconfigs` is not set", async () => {
        const resources = await (await mockCluster({})).resources();

        assert.ok(!resources.some(({ urn }) => urn.includes("Kubeconfig")));
    });

    it("bind a user with a random id and no group, without waiting for the nodes", async () => {
        const kubeconfigs = { shop: { role: "edit", namespaces: ["shop"], days: 3 } };
        const engine = await mockCluster({ kubeconfigs }, {}, (each) => ({ hex: "0a", ...clusterOutputs(each) }));
        const user = "kubeconfig:shop:0a";
        const { inputs, options } = await engine.resource("dev-kubeconfigs-bind");

        assert.deepEqual((await engine.resource("kubeconfig-shop-request")).inputs["subject"], { commonName: user });
        assert.equal((await engine.resource("kubeconfig-shop-key")).options.replacementTrigger, user);
        assert.deepEqual(JSON.parse(String(inputs["stdin"])), [
            { name: "shop", user, role: "edit", namespaces: ["shop"] },
        ]);
        assert.doesNotMatch(options.dependsOn.join(), /-settle|-rollout|-join/);
    });

    it("replace the id of a removed entry before its bindings are deleted", async () => {
        const existingResources = new Set(["dev-kubeconfigs", "dev-kubeconfigs-id-shop"]);
        const engine = await mockCluster({}, { existingResources });
        const id = await engine.resource("dev-kubeconfigs-id-shop");
        const { inputs, options } = await engine.resource("dev-kubeconfigs-bind");

        assert.deepEqual(id.inputs["keepers"], { access: "revoked" });
        assert.ok(options.dependsOn.includes(id.urn));
        assert.equal(inputs["stdin"], "[]");
    });
});
