import assert from "node:assert/strict";
import { nodeSteps, stepOfResource } from "../../../components/node/stepList";
import { mockCluster } from "../../support/mockCluster";
import { optionalParts, scriptText } from "../../support/programScripts";

const sysctls = { "vm.max_map_count": 262144, "net.ipv4.conf.lxc*.rp_filter": 0 };

describe("the list of steps", () => {
    it("gives a control plane one resource per step, each waiting for the one before", async () => {
        const engine = await mockCluster({ sysctls });

        for (const [index, { name }] of nodeSteps.entries()) {
            const { urn, options } = await engine.resource(`control-plane-1-${name}`);
            const previous = nodeSteps[index - 1]?.name;
            assert.equal(stepOfResource(urn)?.name, name);
            assert.ok(
                previous === undefined ||
                    options.dependsOn.some((each) => each.endsWith(`::control-plane-1-${previous}`)),
                `${name} does not wait for ${String(previous)}`,
            );
        }
    });

    it("lets repair replace no step that removes a node or undoes a setting", async () => {
        const resources = await (await mockCluster({ sysctls, etcd: "external" })).resources();
        const deleting = resources.filter(({ inputs }) => "delete" in inputs);

        assert.ok(deleting.some(({ name }) => name === "worker-1-admit"));
        assert.deepEqual(
            deleting.filter(({ urn }) => stepOfResource(urn)?.isRepairable).map(({ name }) => name),
            [],
        );
    });

    it("gives admit the machine as its only trigger, and init none", async () => {
        const engine = await mockCluster({});
        const triggersOf = async (name: string) => (await engine.resource(name)).inputs["triggers"];

        assert.deepEqual(await triggersOf("dev-init"), []);
        for (const node of ["control-plane-1", "worker-1"]) {
            assert.deepEqual(await triggersOf(`${node}-admit`), [`stdout of machines-${node}`]);
        }
    });

    for (const part of Object.values(optionalParts).flat()) {
        it(`reruns a step that gains the optional part ${part}, which declares a value`, () => {
            assert.match(scriptText(part), /^: .*"\$\{[A-Z][A-Z0-9_]*[:?]/m);
        });
    }
});
