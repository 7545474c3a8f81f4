import assert from "node:assert/strict";
import { parse } from "yaml";
import { resolveKnown } from "../../../base/resolveOutputs";
import type { NodeArgs } from "../../../components/node/context";
import { storeJoin } from "../../../components/workers/storedScripts";
import { caCertificateHash } from "../../support/caCertificate";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { mockCluster } from "../../support/mockCluster";
import { type MockPulumi, valueOf } from "../../support/mockPulumi";
import { scriptOf, workersOf } from "../../support/steps";

const folder = "/var/lib/pulumi-kubeadm/steps";
const clientKey = Buffer.from("private dev-pki-steps-key").toString("base64");

describe("the stored script", () => {
    let engine: MockPulumi;
    let worker: NodeArgs;
    let node: FakeNode;
    let [tokenId, tokenSecret] = ["", ""];

    before(async () => {
        engine = await mockCluster({});
        worker = (await workersOf(engine))[0] ?? assert.fail("no worker");
        const admit = await scriptOf(engine, "worker-1-admit");
        [, tokenId = "", tokenSecret = ""] = /^TOKEN_ID='(.+)'\nTOKEN_SECRET='(.+)'$/m.exec(admit) ?? [];
    });

    beforeEach(() => {
        node = fakeNode();
    });

    describe("admit", () => {
        beforeEach(() => run("dev-worker-scripts"));

        it("creates the token with the complete kubeconfig", async () => {
            const { status, stderr } = await run("worker-1-admit");

            assert.deepEqual([status, stderr], [0, ""]);
            assert.ok(node.inputs().includes(await valueOf(worker.context.adminKubeconfig)));
            assert.match(node.inputs(), new RegExp(`token-secret: "?${tokenSecret}`));
        });

        it("is readable only by its owner, and leaves neither the client key nor the token on the machine", async () => {
            const shown = visible(await run("worker-1-admit"));

            assert.deepEqual([node.mode(folder), node.mode(`${folder}/admit`)], ["700", "600"]);
            assert.ok(node.inputs().includes(clientKey));
            assert.ok(!shown.includes(clientKey) && !shown.includes(tokenSecret));
        });

        for (const [action, deletions] of [
            ["update", 0],
            ["delete", 1],
        ] as const) {
            it(`receives the ${action} argument`, async () => {
                node.stub("kubectl", { "jsonpath={.metadata.name}": "echo worker-1" });

                const { status, stdout } = await run("worker-1-admit", action);

                assert.equal(status, 0);
                assert.doesNotMatch(stdout, /previous machine/);
                assert.equal(node.calls().filter((call) => call.includes("delete node worker-1")).length, deletions);
            });
        }

        it("fails the node's removal if the script file stays missing", async () => {
            node.remove(`${folder}/admit`);

            const { status, stderr } = await run("worker-1-admit", "delete");

            assert.notEqual(status, 0);
            assert.match(stderr, /steps\/admit/);
        });
    });

    describe("join", () => {
        beforeEach(async () => {
            const { script, values } = storeJoin(worker);
            node.run(script, await resolveKnown(values));
        });

        it("passes kubeadm one document with the admit step's token and the CA hash", async () => {
            const { status, stderr } = await run("worker-1-join");

            const config = parse(node.inputs()) as Record<string, Record<string, unknown>>;
            assert.deepEqual([status, stderr], [0, ""]);
            assert.equal(config.nodeRegistration?.name, "worker-1");
            assert.deepEqual(config.discovery?.bootstrapToken, {
                token: `${tokenId}.${tokenSecret}`,
                apiServerEndpoint: "172.30.0.5:6443",
                caCertHashes: [caCertificateHash],
            });
            assert.equal(node.read("/etc/kubernetes/pki/kubelet.crt"), "kubelet certificate\n");
        });

        it("is readable only by its owner, and leaves no token on the machine", async () => {
            assert.ok(!visible(await run("worker-1-join")).includes(tokenSecret));
            assert.equal(node.mode(`${folder}/join`), "600");
        });

        it("fails if kubeadm fails", async () => {
            node.stub("kubeadm", "exit 1");

            const { status, stderr } = await run("worker-1-join");

            assert.equal(status, 97);
            assert.match(stderr, /FAILED {2}worker-1, while: kubeadm join/);
        });
    });

    async function run(command: string, action?: "update" | "delete"): Promise<Run> {
        const { inputs } = await engine.resource(command);
        return node.run({ render: () => String(inputs.stdin) }, {}, action);
    }

    function visible({ stdout, stderr }: Run): string {
        return [stdout, stderr, ...node.calls(), ...Object.values(node.files())].join("\n");
    }
});
