/* Runs the README's commands as they are printed, on the stack `dev`. */
import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { defaultKubernetes } from "../../base/kubernetes";
import { LocalCluster, project, removeTemporaryFiles } from "./support/cluster";
import { run } from "./support/command";
import { leavesNothing } from "./support/leftovers";

const cluster = new LocalCluster("dev");
const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"];
/** Every process that the commands start inherits this variable. */
const [variable, value] = ["E2E_QUICK_START", String(process.pid)];

describe("the README's quick start", function () {
    // With an empty cache, `npm start` may build its software.
    this.timeout("2h");
    let stackFile: string;
    let isOurs = false;

    before(() => {
        assert.ok(!existsSync(cluster.folder), "this test would destroy your cluster `dev`; run npm stop first");
        isOurs = true;
        stackFile = readStackFile();
    });

    after(async () => {
        if (isOurs && existsSync(cluster.folder)) {
            await npm("stop");
        }
        removeTemporaryFiles();
    });

    it("creates a cluster with npm start, whose summary lists the nodes as Ready", async () => {
        const output = await npm("start");

        assert.deepEqual(readyNodesIn(output), nodes, output);
        assert.match(output, /kubeconfig +\.state\/dev\/kubeconfig/);
    });

    it("lists them with npm run kubectl", async () => {
        assert.deepEqual(readyNodesIn(await npm("run", "kubectl", "--", "get", "nodes")), nodes);
    });

    it("changes nothing in a second npm start, and connects to no machine", async () => {
        const connections = await cluster.sshConnections();

        const output = await npm("start");

        assert.match(output, /^Resources:\n +\d+ unchanged\n\n/m);
        assert.deepEqual(await cluster.sshConnections(), connections);
        assert.ok(
            nodes.every((node) => (connections[node] ?? 0) > 0),
            JSON.stringify(connections),
        );
    });

    describe("npm stop", () => {
        leavesNothing(cluster, () => npm("stop"), `${variable}=${value}`);

        it("leaves the stack file as it was", () => {
            assert.equal(readStackFile(), stackFile);
        });
    });
});

function npm(...args: string[]): Promise<string> {
    return run("npm", args, {
        folder: project,
        environment: { ...process.env, PULUMI_STACK: undefined, [variable]: value },
    });
}

function readStackFile(): string {
    return readFileSync(join(project, "Pulumi.dev.yaml"), "utf8");
}

/** The nodes in a table of `kubectl get nodes` that are Ready with the default version. */
function readyNodesIn(output: string): string[] {
    return [...output.matchAll(/^(\S+) +Ready .* v(\S+)$/gm)].flatMap(([, name = "", version]) =>
        version === defaultKubernetes ? [name] : [],
    );
}
