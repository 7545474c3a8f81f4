import assert from "node:assert/strict";
import { configWarnings } from "../../config/warnings";
import { assertProblem } from "../support/assertProblem";
import { configOf } from "../support/configOf";
import { configuredProgram } from "../support/configuredProgram";
import { hostsOf } from "../support/hosts";
import { MockStack } from "../support/mockStack";
import { programLog } from "../support/programLog";

describe("warnings about the configuration", () => {
    const evictionHard = { "memory.available": "500Mi" };
    const workerPools = { gpu: { count: 1, kubelet: { evictionHard } } };
    const lost =
        "kubelet: evictionHard turns off the default thresholds for nodefs.available, nodefs.inodesFree, imagefs.available, " +
        "imagefs.inodesFree; set mergeDefaultEvictionSettings to true to keep them, or to false to silence this warning";
    const cases: [Record<string, unknown>, string[]][] = [
        [{ hardened: true }, []],
        [{ kubelet: { evictionHard } }, [lost]],
        [{ workerPools }, [`workerPools: gpu: ${lost}`]],
        [{ kubelet: { mergeDefaultEvictionSettings: true }, workerPools }, []],
        [{ kubelet: { evictionHard, mergeDefaultEvictionSettings: false } }, []],
        [
            { apiServerExtraArgs: { "api-audiences": "a,\u00a0b" } },
            ['apiServerExtraArgs: api-audiences contains the invisible character "\\u00a0"; retype the value'],
        ],
    ];
    for (const [given, expected] of cases) {
        it(`total ${expected.length} for ${JSON.stringify(given)}`, () => {
            assert.deepEqual(configWarnings(configOf(given)), expected);
        });
    }
});

const small = { controlPlaneNodes: 1, workerNodes: 0 };
const hosts = hostsOf(["load-balancer", "control-plane-1"]);

describe("settings that are accepted, but probably not meant", () => {
    const onHosts = { ...small, platform: "hosts", hosts, hostsAgent: true };
    const onAws = { ...small, platform: "aws", awsZones: ["eu-west-1a"], awsAllowedCidrs: ["203.0.113.7/32"] };
    const role = (name: string) => ({ kubeconfigs: { alice: { role: name } } });
    const cases: [Record<string, unknown>, RegExp?][] = [
        [onHosts],
        [{ ...onAws, localApiPort: 7443 }],
        [{ ...onHosts, platform: "local" }, /^hosts, hostsAgent: .*"platform: hosts"/],
        [
            { ...onHosts, awsAddons: ["ecr"], awsPublicIngress: true },
            /^awsPublicIngress, awsAddons: .*on platform hosts/,
        ],
        [{ ...onAws, localSubnet: "172.31.0.0/24" }, /^localSubnet: .*"platform: local"/],
        [{ ...onAws, awsPublicIngress: true }, /^awsPublicIngress: .*ingress: traefik/],
        [{ ...onAws, awsMachines: { etcd: { disk: 50 } } }, /^awsMachines.etcd: /],
        [{ etcdNodes: 5 }, /^etcdNodes: .*etcd: external/],
        [{ etcdNodes: 5, etcd: "external" }],
        [{ workerNodes: 0, workerLabels: { a: "b" } }, /^workerLabels: /],
        [{ cni: "none", kubeProxyMode: "none", kubeProxy: { oomScoreAdj: 1 } }, /^kubeProxy: /],
        [{ noProxy: ["example.com"] }, /^noProxy: .*httpProxy/],
        [{ noProxy: [] }],
        [{ restoreFromCluster: "prod" }, /^restoreFromCluster: /],
        [{ etcdSnapshotsKey: "a".repeat(64) }, /^etcdSnapshotsKey: (?!.*aaa)/],
        [{ withoutNodes: ["worker-1"], nodes: { "worker-1": { labels: { a: "b" } } } }, /^nodes.worker-1: /],
        [role("Edit"), /alice: role: Edit .*did you mean edit/],
        [role("viewer"), /did you mean view/],
        [role("cluster_admin"), /did you mean cluster-admin/],
        [role("edit")],
        [role("audit")],
        [{ dnsStubDomains: { consul: "127.0.0.1:8600" } }, /^dnsStubDomains: consul: .*own pod/],
        [{ dnsUpstreams: ["tls://::1", "10.0.0.2"] }, /^dnsUpstreams: tls:..::1 /],
        [
            { nodes: { "worker-1": { kubeletExtraArgs: { "max-pods": 500 } } } },
            /^nodes: worker-1: .*max-pods: 500 .*255/,
        ],
        [{ kubeletExtraArgs: { "max-pods": 250 } }],
        [{ kubeletExtraArgs: { "eviction-hard": "memory.available<5%" } }, /eviction-hard turns off .*nodefs/],
        [
            { podSubnet: "10.244.0.0/16,2001:db8:42:0::/56", serviceSubnet: "10.96.0.0/16,2001:db8:42:1::/112" },
            /^serviceSubnet: .*within podSubnet/,
        ],
    ];
    for (const [given, expected] of cases) {
        it(`get ${expected ? "one" : "no"} warning: ${JSON.stringify({ ...given, hosts: undefined })}`, () => {
            assertProblem(configWarnings(configOf(given)), expected);
        });
    }
});

describe("the program", () => {
    let stack: MockStack;

    beforeEach(() => {
        stack = new MockStack(configuredProgram, small);
    });

    afterEach(() => {
        stack.remove();
    });

    it("refuses a new cluster with machines but no platform", async () => {
        await stack.refuses({ hosts, cni: "cilium" }, /1 problem:\n {2}platform: is not set.*"platform: hosts"/);
    });

    it("only warns if the platform was chosen or the cluster runs", async () => {
        await stack.up({ platform: "local", hosts });
        stack.simulate("Pulumi.stack.yaml", "config: {etcdNodes: 3}");
        const yaml = '{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: "${token}", b: "${user}"}}';
        const edit = { platform: undefined, manifests: [{ name: "app", yaml }], addonSecrets: { app: { user: "me" } } };

        const log = await programLog("preview", () => stack.up(edit));

        const warnings = log.filter(({ severity }) => severity === "warn").map(({ message }) => message);
        assert.match(warnings.join("\n"), /^hosts: .*\netcdNodes: .*\nmanifests: app: .* \$\{token\}; /);
    });
});
