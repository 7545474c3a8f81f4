import assert from "node:assert/strict";
import type { ClusterArgs } from "../../../components/cluster/clusterArgs";
import { parseChecksums } from "../../../components/workers/checksums";
import { mockCluster } from "../../support/mockCluster";

const workers = ["worker-1", "worker-2", "gpu-1"];
const allMachines = workers.map((name) => `${name} machine`);
const gpuWith = (settings: object) => ({ workerPools: { gpu: { count: 1, ...settings } } });

describe("WorkerPool", () => {
    let base: Awaited<ReturnType<typeof declared>>;

    before(async () => {
        base = await declared({});
    });

    it("keeps the URNs of state formats 1 and 2, because deleting those resources removes the worker", async () => {
        const resources = await Promise.all(
            ["worker-1-admit", "worker-1-join", "machines-worker-1"].map((name) => base.engine.resource(name)),
        );

        assert.deepEqual(
            resources.map(({ parent, type }) => `${parent.split("::")[2] ?? ""}$${type}`),
            [
                "kubeadm:index:Cluster$kubeadm:index:Node$command:remote:Command",
                "kubeadm:index:Cluster$kubeadm:index:Node$command:remote:Command",
                "kubeadm:platforms:Local$kubeadm:platforms:LocalMachine$command:local:Command",
            ],
        );
    });

    it("deletes its rollout before rerunning it, so that a failed change is also rolled back", async () => {
        const rollout = await base.engine.resource("worker-rollout");

        assert.deepEqual(
            [rollout.options.replaceOnChanges, rollout.options.deleteBeforeReplace],
            [["stdin", "triggers[*]"], true],
        );
        assert.equal(rollout.isSecret("stdin"), false);
    });

    const cases: [Record<string, unknown>, string[], Partial<ClusterArgs>?][] = [
        [{ kubernetesVersion: "1.36.4" }, workers.flatMap((name) => [`${name} machine`, `${name} node`])],
        [{ kubelet: { maxPods: 50 } }, allMachines],
        [{ patches: { "kubeletconfiguration.yaml": "maxPods: 50" } }, allMachines],
        [{ containerd: "oom_score = 1" }, allMachines],
        [{ registryMirrors: { "docker.io": ["https://mirror.example.com"] } }, allMachines],
        [{ httpProxy: "http://me:sesame@proxy:3128" }, allMachines],
        [{}, allMachines, { workerCertificatesIssued: "2027-01-01" }],
        [gpuWith({ kubelet: { maxPods: 20 } }), ["gpu-1 machine"]],
        [gpuWith({ labels: { disk: "ssd" } }), ["gpu-1 node"]],
        [{ nodes: { "worker-2": { kubeletExtraArgs: { v: 3 } } } }, ["worker-2 machine"]],
        [{ nodes: { "worker-2": { labels: { disk: "ssd" } } } }, ["worker-2 node"]],
        [{ nodes: { "worker-1": { taints: ["a:NoExecute"] } } }, ["worker-1 node"]],
        [{ apiServerExtraArgs: { v: "3" }, encryptionKeyVersion: 1, renewCertificatesBefore: 60 }, []],
        [{ sysctls: { "vm.max_map_count": 262144 } }, []],
        [{ controlPlaneNodes: 3, workerNodes: 3, ...gpuWith({ count: 2, maxUnavailable: "2" }) }, []],
    ];
    for (const [config, expected, args] of cases) {
        it(`with ${JSON.stringify(args ?? config)} changes ${expected.length} checksums and no worker's Command`, async () => {
            const { checksums, inputs } = await declared(config, args);

            const changed = workers.flatMap((name) =>
                (["machine", "node"] as const)
                    .filter((part) => checksums.get(name)?.[part] !== base.checksums.get(name)?.[part])
                    .map((part) => `${name} ${part}`),
            );
            assert.deepEqual(changed, expected);
            assert.deepEqual(inputs, base.inputs);
        });
    }
});

async function declared(config: Record<string, unknown>, args: Partial<ClusterArgs> = {}) {
    const engine = await mockCluster({ workerNodes: 2, ...gpuWith({}), ...config }, args);
    const inputsOf = (names: string[]) => Promise.all(names.map(async (name) => (await engine.resource(name)).inputs));
    const rollouts = await inputsOf(["worker-rollout", "gpu-rollout"]);
    return {
        engine,
        checksums: parseChecksums(rollouts.map(({ stdin }) => String(stdin)).join("")),
        inputs: await inputsOf(workers.flatMap((name) => [`${name}-prepare`, `${name}-admit`, `${name}-join`])),
    };
}
