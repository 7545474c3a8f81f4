import assert from "node:assert/strict";
import { parseConfig } from "../../../config";
import { neverRestored, restoreAfter } from "../../../components/changes/restores";
import { endpointForNodes, platforms } from "../../../components/platforms/platforms";
import { bastionKeyOf } from "../../support/awsOutputs";
import { hostKeys, hostsOf } from "../../support/hosts";
import { type ClusterFacts, facts, knownNodes, parseFacts } from "../../../components/changes/clusterFacts";
import { validateUpdate } from "../../../components/changes/updateRules";

const before = clusterOf({});
const aws = {
    platform: "aws",
    awsZones: '["eu-central-1a","eu-central-1b"]',
    awsAllowedCidrs: '["203.0.113.7/32"]',
};
const onAws = clusterOf(aws);

describe("facts", () => {
    it("record the nodes and the immutable settings", () => {
        assert.deepEqual(clusterOf({ controlPlaneNodes: "1", workerNodes: "1" }), {
            schema: 7,
            localInternet: true,
            platform: "local",
            clusterName: "dev",
            kubernetesVersion: "1.36.4",
            controlPlaneNodes: ["control-plane-1"],
            workerNodes: ["worker-1"],
            podSubnet: "10.244.0.0/16",
            serviceSubnet: "10.96.0.0/12",
            dnsDomain: "cluster.local",
            controlPlaneEndpoint: "172.30.0.5:6443",
            etcd: "stacked",
            etcdNodes: [],
            cni: "flannel",
            localSubnet: "172.30.0.0/24",
            localApiPort: 16443,
            sizes: { "control-plane-1": "any CPUs, any MiB", "worker-1": "any CPUs, any MiB" },
            settings: {
                certSANs: [],
                apiServerExtraArgs: {},
                controllerManagerExtraArgs: {},
                schedulerExtraArgs: {},
                etcdExtraArgs: {},
                extraVolumes: {},
                extraEnvs: {},
                kubelet: {},
                kubeProxy: {},
                kubeProxyMode: "auto",
                containerd: "",
                haproxy: {},
                patches: {},
            },
            renewals: {},
            poolKubelets: {},
            poolContainerds: {},
            autoscalingPools: [],
            replace: [],
            generations: {},
            restore: { from: "", count: 0, origin: "" },
            hosts: {},
        });
    });

    it("record the machines and the version of external etcd", () => {
        const { etcd, etcdNodes, etcdVersion } = clusterOf({ etcd: "external", etcdNodes: "1" });

        assert.deepEqual([etcd, etcdNodes, etcdVersion], ["external", ["etcd-1"], "3.6.14"]);
    });

    it("record the identity of each existing host", () => {
        const { machines, adminLogin, localSubnet } = clusterOf({
            platform: "hosts",
            controlPlaneNodes: "1",
            workerNodes: "0",
            hosts: JSON.stringify(hostsOf(["load-balancer", "control-plane-1"])),
            hostsKey: bastionKeyOf("none"),
        });

        assert.deepEqual(machines, {
            "load-balancer": `10.0.0.1 ${hostKeys[0]}`,
            "control-plane-1": `10.0.0.2 ${hostKeys[1]}`,
        });
        assert.deepEqual([adminLogin, localSubnet], ["root@10.0.0.1:22", undefined]);
    });

    it("record the size of each machine that the platform creates", () => {
        const { sizes } = clusterOf({
            controlPlaneNodes: "1",
            workerNodes: "0",
            workerPools: '{"gpu":{"count":1,"cpus":2}}',
        });

        assert.deepEqual(sizes, { "control-plane-1": "any CPUs, any MiB", "gpu-1": "2 CPUs, any MiB" });
    });

    it("record the workers of all pools, with their kubelet and containerd settings", () => {
        const { workerNodes, poolKubelets, poolContainerds } = clusterOf({
            workerNodes: "1",
            workerPools: '{"gpu":{"count":2,"kubelet":{"maxPods":20},"containerd":"oom_score = 0"},"big":{"count":1}}',
        });

        assert.deepEqual(workerNodes, ["worker-1", "gpu-1", "gpu-2", "big-1"]);
        assert.deepEqual(poolKubelets, { gpu: { maxPods: 20 } });
        assert.deepEqual(poolContainerds, { gpu: "oom_score = 0" });
    });
});

describe("a change is allowed when", () => {
    const cases: { title: string; from?: ClusterFacts; to: ClusterFacts }[] = [
        { title: "the configuration is the same", to: before },
        { title: "1 control plane becomes 3", from: controlPlanes(1), to: controlPlanes(3) },
        { title: "3 control planes become 5", from: controlPlanes(3), to: controlPlanes(5) },
        { title: "5 control planes become 3", from: controlPlanes(5), to: controlPlanes(3) },
        { title: "3 control planes become 1", from: controlPlanes(3), to: controlPlanes(1) },
        { title: "5 control planes become 1", from: controlPlanes(5), to: controlPlanes(1) },
        {
            title: "external etcd has as many members as before",
            from: clusterOf({ etcd: "external", controlPlaneNodes: "1" }),
            to: clusterOf({ etcd: "external", etcdExtraArgs: '{"heartbeat-interval":"200"}' }),
        },
        { title: "all workers are removed", to: clusterOf({ workerNodes: "0" }) },
        { title: "it upgrades to a two-digit patch version", to: clusterOf({ kubernetesVersion: "1.36.10" }) },
        { title: "it upgrades to the next minor version", to: clusterOf({ kubernetesVersion: "1.37.1" }) },
        {
            title: "workers are removed during an upgrade",
            to: clusterOf({ kubernetesVersion: "1.37.1", workerNodes: "1" }),
        },
        {
            title: "it restores a snapshot of an earlier version with that version",
            to: { ...clusterOf({ kubernetesVersion: "1.35.9" }), restore: restoreAfter(neverRestored, "a.db", "abc") },
        },
        {
            title: "it restores a snapshot of an earlier version and has more nodes than before",
            to: {
                ...clusterOf({ kubernetesVersion: "1.35.9", workerNodes: "3" }),
                restore: restoreAfter(neverRestored, "a.db", "abc"),
            },
        },
        {
            title: "settings of running components change",
            to: clusterOf({
                certSANs: '["api.example.com"]',
                etcdExtraArgs: '{"heartbeat-interval":"200"}',
                kubelet: '{"maxPods":50}',
                kubeProxy: '{"conntrack":{"min":0}}',
                patches: '{"etcd+merge.yaml":"spec: {priority: 1}"}',
            }),
        },
    ];

    for (const { title, from, to } of cases) {
        it(title, () => {
            assert.deepEqual(validateUpdate(from ?? before, to), []);
        });
    }

    it("no update has completed", () => {
        assert.deepEqual(validateUpdate(undefined, before), []);
    });

    it("the facts are read back from the stack's outputs", () => {
        assert.deepEqual(validateUpdate(JSON.parse(JSON.stringify(before)), before), []);
    });
});

describe("a change is refused when", () => {
    const apart = "restore the previous value, or create a second stack and move the workloads";
    const cases: { title: string; to: Partial<ClusterFacts>; expected: string }[] = [
        {
            title: "it moves to another platform",
            to: { platform: "aws" },
            expected: `platform: local cannot become aws, because this key determines which machines run the cluster; ${apart}`,
        },
        {
            title: "it changes the cluster's name",
            to: { clusterName: "prod" },
            expected: `clusterName: dev cannot become prod, because this key names the cluster in every kubeconfig; ${apart}`,
        },
        {
            title: "it changes the pod subnet",
            to: { podSubnet: "10.200.0.0/16" },
            expected: `podSubnet: 10.244.0.0/16 cannot become 10.200.0.0/16, because this key determines the addresses of running pods; ${apart}`,
        },
        {
            title: "it changes the service subnet",
            to: { serviceSubnet: "10.32.0.0/12" },
            expected:
                "serviceSubnet: 10.96.0.0/12 cannot become 10.32.0.0/12, " +
                `because this key determines the addresses of existing Services; ${apart}`,
        },
        {
            title: "it changes the DNS domain",
            to: { dnsDomain: "k8s.local" },
            expected: `dnsDomain: cluster.local cannot become k8s.local, because this key sets a value that is written into pods and certificates; ${apart}`,
        },
        {
            title: "it changes the endpoint",
            to: { controlPlaneEndpoint: "api.example.com:6443" },
            expected:
                "controlPlaneEndpoint: 172.30.0.5:6443 cannot become api.example.com:6443, " +
                `because this key sets a value that is written into every node and kubeconfig; ${apart}`,
        },
        {
            title: "it changes the CNI",
            to: { cni: "none" },
            expected: `cni: flannel cannot become none, because this key selects the network plugin of running pods; ${apart}`,
        },
        {
            title: "it moves the machines to another network",
            to: { localSubnet: "172.31.0.0/24" },
            expected:
                "localSubnet: 172.30.0.0/24 cannot become 172.31.0.0/24, " +
                `because this key determines the addresses of the machines; ${apart}`,
        },
        {
            title: "tokens of running pods would have the wrong issuer",
            to: clusterOf({ apiServerExtraArgs: '{"service-account-issuer": "https://new"}' }),
            expected:
                "apiServerExtraArgs: service-account-issuer: this change would invalidate the service account tokens of " +
                "running pods, which were issued by https://kubernetes.default.svc.cluster.local; " +
                "list the new values before the old ones: " +
                "[https://new, https://kubernetes.default.svc.cluster.local]; " +
                "remove the old values after a day, when the tokens have been refreshed",
        },
        {
            title: "tokens of running pods would have the wrong audience",
            to: clusterOf({ apiServerExtraArgs: '{"api-audiences": "sts.amazonaws.com"}' }),
            expected:
                "apiServerExtraArgs: api-audiences: this change would invalidate the service account tokens of " +
                "running pods, which were issued for https://kubernetes.default.svc.cluster.local; " +
                "list the new values before the old ones: " +
                "[sts.amazonaws.com, https://kubernetes.default.svc.cluster.local]; " +
                "remove the old values after a day, when the tokens have been refreshed",
        },
        {
            title: "stacked etcd becomes external",
            to: { etcd: "external", etcdNodes: ["etcd-1", "etcd-2", "etcd-3"], etcdVersion: "3.6.14" },
            expected: `etcd: stacked cannot become external, because this key determines where the cluster's data is stored; ${apart}`,
        },
        {
            title: "no control plane would stay",
            to: { controlPlaneNodes: ["control-plane-4"] },
            expected:
                "controlPlaneNodes: none of control-plane-1, control-plane-2, control-plane-3 would remain; " +
                "add the new control planes first, and remove the old ones in a second update",
        },
        {
            title: "it downgrades the minor version",
            to: { kubernetesVersion: "1.35.9" },
            expected:
                "kubernetesVersion: 1.36.4 cannot become 1.35.9, because Kubernetes cannot be downgraded; " +
                "use 1.36.4 or later, or set restoreFrom to an etcd snapshot taken on the version that you want to go back to",
        },
        {
            title: "it downgrades the patch version",
            to: { kubernetesVersion: "1.36.3" },
            expected:
                "kubernetesVersion: 1.36.4 cannot become 1.36.3, because Kubernetes cannot be downgraded; " +
                "use 1.36.4 or later, or set restoreFrom to an etcd snapshot taken on the version that you want to go back to",
        },
        {
            title: "it skips a minor",
            to: { kubernetesVersion: "1.38.0" },
            expected:
                "kubernetesVersion: 1.36.4 cannot become 1.38.0, because minor versions cannot be skipped; upgrade to 1.37 first",
        },
        {
            title: "it combines an upgrade with removing control planes",
            to: { kubernetesVersion: "1.37.1", controlPlaneNodes: ["control-plane-1"] },
            expected:
                "kubernetesVersion: an upgrade and the removal of control planes (control-plane-2, control-plane-3) " +
                "cannot be combined in one update; upgrade first, then remove the control planes",
        },
        {
            title: "it combines an upgrade with adding nodes",
            to: {
                kubernetesVersion: "1.37.1",
                controlPlaneNodes: [1, 2, 3, 4, 5].map((number) => `control-plane-${String(number)}`),
                workerNodes: ["worker-1", "worker-3"],
            },
            expected:
                "kubernetesVersion: an upgrade and new nodes (control-plane-4, control-plane-5, worker-3) " +
                "cannot be combined in one update; upgrade first, then add the nodes",
        },
    ];

    for (const { title, to, expected } of cases) {
        it(title, () => {
            assert.deepEqual(validateUpdate(before, { ...before, ...to }), [expected]);
        });
    }

    it("it moves to another platform, and no other reason is reported", () => {
        assert.deepEqual(
            validateUpdate(before, onAws).map((text) => text.split(",")[0]),
            ["platform: local cannot become aws"],
        );
    });

    it("machines on AWS would move to other zones or another VPC", () => {
        const moved = { ...onAws, awsVpc: "vpc-2b", awsZones: "eu-central-1b, eu-central-1a" };

        assert.deepEqual(validateUpdate(onAws, moved), [
            "awsZones: eu-central-1a, eu-central-1b cannot become eu-central-1b, eu-central-1a, " +
                `because this key determines where machines and load balancers are placed; ${apart}`,
            `awsVpc: 10.0.0.0/16 cannot become vpc-2b, because this key determines the addresses of the machines; ${apart}`,
        ]);
    });

    it("an AWS addon that sets kubelet flags is added or removed, unlike the EBS addon", () => {
        const withAddons = (names: string): ClusterFacts => clusterOf({ ...aws, awsAddons: names });

        assert.deepEqual(validateUpdate(onAws, withAddons('["ecr"]')), [
            `awsAddons: none cannot become ecr, because this key sets kubelet flags that a node needs when it first joins; ${apart}`,
        ]);
        assert.deepEqual(validateUpdate(withAddons('["ecr"]'), withAddons('["ebs-csi","ecr"]')), []);
        assert.deepEqual(validateUpdate(withAddons('["ebs-csi"]'), onAws), []);
    });

    it("a file that flags refer to is dropped while a control plane joins", () => {
        const flags = (names: readonly string[]): Record<string, string> => ({
            controlPlaneFiles: JSON.stringify(Object.fromEntries(names.map((name) => [name, "kind: Policy"]))),
            apiServerExtraArgs: JSON.stringify(
                Object.fromEntries(names.map((name) => ["audit-policy-file", `/etc/kubernetes/files/${name}`])),
            ),
        });
        const [audited, other, none] = [clusterOf(flags(["a.yaml"])), clusterOf(flags(["b.yaml"])), clusterOf({})];
        const replacing = { generations: { "control-plane-1": 1 } };

        for (const after of [other, none]) {
            assert.deepEqual(validateUpdate(audited, after), []);
            assert.deepEqual(validateUpdate(audited, { ...after, ...replacing }), [
                "apiServerExtraArgs: this update stops using /etc/kubernetes/files/a.yaml, which new control planes " +
                    "(control-plane-1) still need because they join with the cluster's old flags; split this into two updates",
            ]);
        }
        assert.deepEqual(validateUpdate(none, { ...audited, ...replacing }), []);
        assert.deepEqual(validateUpdate(audited, { ...audited, ...replacing }), []);
    });

    it("the only control plane would be replaced", () => {
        const one = controlPlanes(1);

        const [refusal, ...others] = validateUpdate(one, { ...one, generations: { "control-plane-1": 1 } });

        assert.match(refusal ?? "", /^replace: control-plane-1 is the only control plane/);
        assert.deepEqual(others, []);
    });

    it("external etcd would grow and be upgraded at once", () => {
        const three = clusterOf({ etcd: "external", kubernetesVersion: "1.36.4" });
        const fiveOf = (kubernetesVersion: string) =>
            clusterOf({ etcd: "external", etcdNodes: "5", kubernetesVersion });

        assert.deepEqual(validateUpdate(three, fiveOf("1.36.4")), []);
        assert.deepEqual(validateUpdate(three, fiveOf("1.37.1")), [
            "kubernetesVersion: an upgrade and new nodes (etcd-4, etcd-5) cannot be combined in one update; " +
                "upgrade first, then add the nodes",
        ]);
    });

    it("several reasons apply, and all are reported", () => {
        assert.equal(
            validateUpdate(before, { ...before, cni: "none", dnsDomain: "x", kubernetesVersion: "1.36.3" }).length,
            3,
        );
    });

    const unreadable =
        'this version of pulumi-kubeadm cannot read the output "facts", which describes the deployed cluster; ' +
        "use the version that made the last update, or a newer one";

    it("the facts have a newer format", () => {
        assert.deepEqual(validateUpdate({ ...before, schema: 8 }, before), [unreadable]);
    });

    it("the facts are malformed", () => {
        assert.deepEqual(validateUpdate("3 nodes", before), [unreadable]);
        assert.deepEqual(validateUpdate({ ...before, controlPlaneNodes: 3 }, before), [unreadable]);
    });
});

describe("the facts read from a stack", () => {
    it("are the recorded facts, with the names of all nodes", () => {
        const found = parseFacts(JSON.parse(JSON.stringify(clusterOf({ controlPlaneNodes: "1" }))));

        assert.deepEqual(found === undefined ? [] : knownNodes(found), ["control-plane-1", "worker-1", "worker-2"]);
    });

    it("get defaults for a cluster that predates pools and external etcd", () => {
        const { etcdNodes, poolKubelets, poolContainerds, autoscalingPools, replace, generations, hosts, ...others } =
            before;

        assert.deepEqual(parseFacts(others), {
            ...others,
            etcdNodes,
            poolKubelets,
            poolContainerds,
            autoscalingPools,
            replace,
            generations,
            hosts,
        });
    });

    it("get defaults for config keys that were introduced after the cluster's last update", () => {
        const { kubelet, ...others } = clusterOf({ kubelet: '{"maxPods":50}' }).settings;
        const { extraVolumes, extraEnvs, kubeProxy, containerd, haproxy, ...first } = others;
        const later = { extraVolumes, extraEnvs, kubeProxy, containerd, haproxy };

        assert.deepEqual(parseFacts({ ...before, settings: { ...first, kubelet } })?.settings, {
            ...first,
            ...later,
            kubelet,
        });
    });

    for (const schema of [1, 2, 3, 4, 5, 6, 7]) {
        it(`are read in state format ${schema}`, () => {
            assert.equal(parseFacts({ ...before, schema })?.schema, schema);
        });
    }

    it("are undefined if no update has completed or the output is not readable", () => {
        assert.equal(parseFacts(undefined), undefined);
        assert.equal(parseFacts({ ...before, schema: 8 }), undefined);
    });
});

describe("a virtual address for an existing cluster", () => {
    const names = ["load-balancer", "control-plane-1", "load-balancer-2"];
    const machines = hostsOf(names);
    const single = { "load-balancer": machines["load-balancer"], "control-plane-1": machines["control-plane-1"] };
    const moved = { ...machines, "load-balancer": { ...machines["load-balancer"], address: "10.0.0.6" } };

    it("is refused if it changes the endpoint, and the error lists the alternatives", () => {
        assert.deepEqual(validateUpdate(onHosts(single), onHosts(machines, { virtualAddress: "10.0.0.100" })), [
            "controlPlaneEndpoint: 10.0.0.1:6443 cannot become 10.0.0.100:6443, because this key sets a value that is written into every node and kubeconfig; " +
                "if the current endpoint is a machine's IP, give that machine a new IP, " +
                "then set virtualAddress to the old IP; " +
                'if it is a DNS name, keep the name and point it at virtualAddress (docs/hosts.md, "An address that moves")',
        ]);
    });

    it("can be the load balancer's previous address, or any address if the endpoint is a DNS name", () => {
        const named = { controlPlaneEndpoint: "api.example.com" };

        assert.deepEqual(validateUpdate(onHosts(single), onHosts(moved, { virtualAddress: "10.0.0.1" })), []);
        assert.deepEqual(
            validateUpdate(onHosts(single, named), onHosts(machines, { ...named, virtualAddress: "10.0.0.100" })),
            [],
        );
    });

    function onHosts(hosts: object, given: Record<string, string> = {}): ClusterFacts {
        const counts = { controlPlaneNodes: "1", workerNodes: "0" };
        const texts = { platform: "hosts", hosts: JSON.stringify(hosts), hostsKey: bastionKeyOf("none"), ...counts };
        const config = parseConfig(platforms, "dev", { ...texts, ...given });
        return facts(config, endpointForNodes(config), {
            renewals: {},
            generations: {},
            restore: neverRestored,
            hosts: {},
        });
    }
});

function clusterOf(texts: Record<string, string>): ClusterFacts {
    return facts(parseConfig(platforms, "dev", { kubernetesVersion: "1.36.4", ...texts }), "172.30.0.5:6443", {
        renewals: {},
        generations: {},
        restore: neverRestored,
        hosts: {},
    });
}

function controlPlanes(count: number): ClusterFacts {
    return clusterOf({ controlPlaneNodes: String(count) });
}
