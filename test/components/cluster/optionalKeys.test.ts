import assert from "node:assert/strict";
import { mockCluster } from "../../support/mockCluster";
import { scriptOf } from "../../support/steps";

describe("a cluster with kubeletExtraArgs", () => {
    it("joins and updates each node with the flags of cluster, pool and node", async () => {
        const engine = await mockCluster({
            kubeletExtraArgs: { v: 1, "max-pods": 10, "fail-swap-on": true },
            workerPools: { gpu: { count: 1, kubeletExtraArgs: { v: 2, "max-pods": 20 } } },
            nodes: { "gpu-1": { kubeletExtraArgs: { v: 3 } } },
        });

        assert.match(
            await scriptOf(engine, "gpu-1-settle"),
            /^KUBELET_FLAGS=\('--fail-swap-on=true' '--max-pods=20' '--node-ip=[\d.]+' '--v=3'\)$/m,
        );
        assert.match(await scriptOf(engine, "gpu-1-join"), /name: v\n +value: "3"[^]*manages-kubelet-flags/);
        assert.match(await scriptOf(engine, "dev-init"), /name: v\n +value: "1"/);
        assert.match(await scriptOf(engine, "gpu-1-prepare"), /^KEEP_SWAP='false'$/m);
    });
});

describe("the taint of uninitialized nodes", () => {
    const cases = [
        [{ cloudProvider: "none" }, false],
        [{ cloudProvider: "external" }, true],
        [{ nodes: { "worker-1": { kubeletExtraArgs: { "cloud-provider": "external" } } } }, true],
    ] as const;
    for (const [given, expected] of cases) {
        it(`is ${expected ? "" : "not "}tolerated by CoreDNS and metrics-server with ${JSON.stringify(given)}`, async () => {
            const engine = await mockCluster(given);

            assert.equal((await scriptOf(engine, "dev-init")).includes("/uninitialized"), expected);
            assert.equal((await scriptOf(engine, "metrics-server-start")).includes("/uninitialized"), expected);
        });
    }
});

describe("a cluster with imageRepository", () => {
    it("passes the repository to kubeadm and containerd, and does not import its images", async () => {
        const text = await scriptOf(await mockCluster({ imageRepository: "a.test/k8s" }), "control-plane-1-settle");

        assert.match(text, /^imageRepository: "?a\.test\/k8s"?$/m);
        assert.match(text, /^PAUSE_IMAGE='a\.test\/k8s\/pause:/m);
        assert.doesNotMatch(text, /^IMAGES=.*kube-proxy/m);
    });
});

describe("a cluster with dnsUpstreams", () => {
    it("patches CoreDNS at init and in each later addon phase", async () => {
        const engine = await mockCluster({ dnsUpstreams: ["10.0.0.2"] });

        assert.match(await scriptOf(engine, "dev-init"), /forward \. 10\.0\.0\.2/);
        assert.match(await scriptOf(engine, "control-plane-1-settle"), /forward \. 10\.0\.0\.2/);
    });
});

describe("a cluster with etcdCertSANs", () => {
    const etcdCertSANs = ["Etcd.test", "10.0.0.9"];

    it("passes them to kubeadm for stacked etcd", async () => {
        const text = await scriptOf(await mockCluster({ etcdCertSANs }), "control-plane-1-settle");

        assert.match(
            text,
            /\nkind: ClusterConfiguration\n[^]*serverCertSANs:\s+- etcd\.test[^]*peerCertSANs:\s+- etcd\.test/,
        );
        assert.match(text, /^ETCD_CERT_SANS=\('etcd.test' '10.0.0.9'\)$/m);
    });

    it("adds them to the server certificate that it issues for external etcd", async () => {
        const engine = await mockCluster({ etcdCertSANs, etcd: "external", etcdNodes: 1 });
        const { inputs } = await engine.resource("etcd-1-server-request");

        assert.deepEqual(inputs.dnsNames, ["etcd-1", "localhost", "etcd.test"]);
        assert.deepEqual(inputs.ipAddresses, ["172.30.0.31", "127.0.0.1", "10.0.0.9"]);
        assert.match(await scriptOf(engine, "control-plane-1-settle"), /^ETCD_CERT_SANS=\(\)$/m);
    });

    it("refuses a URL", async () => {
        await assert.rejects(mockCluster({ etcdCertSANs: ["https://a.test"] }), /etcdCertSANs: .* is neither/);
    });
});

describe("a node with a custom name", () => {
    it("uses that name for its join, its certificate and its removal", async () => {
        const engine = await mockCluster({
            nodes: { "worker-1": { name: "DB1" }, "control-plane-1": { name: "CP1" } },
        });

        assert.match(
            await scriptOf(engine, "worker-1-join"),
            /nodeRegistration:\n +name: db1\n[^]*pulumi-kubeadm\/node-name/,
        );
        assert.match(await scriptOf(engine, "worker-1-admit"), /^NODE='db1'\nPLACE='db1'$/m);
        assert.match(await scriptOf(engine, "dev-declare"), /^NAMES=\('cp1=control-plane-1' 'db1=worker-1'\)$/m);
        assert.deepEqual((await engine.resource("control-plane-1-kubelet-request")).inputs.dnsNames, ["cp1"]);
    });

    it("has that name in HAProxy, where `status` looks for it", async () => {
        const engine = await mockCluster({ nodes: { "control-plane-1": { name: "alpha.test" } } });

        assert.match(await scriptOf(engine, "dev-load-balancer-haproxy"), /^ +server alpha\.test [\d.]+:6443$/m);
    });
});
