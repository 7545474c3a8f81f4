import assert from "node:assert/strict";
import { join } from "node:path";
import { imagesToPush } from "../../../../cli/commands/mirror/imagesToPush";
import { pushImage } from "../../../../cli/commands/mirror/pushImage";
import { checkMirrors } from "../../../../components/mirror/check";
import { registryAt } from "../../../../components/mirror/registry";
import { configOf } from "../../../support/configOf";
import { cacheFolder } from "../../support/cacheFolder";
import { localCluster } from "../../support/clusters";
import { waitFor } from "../../support/command";
import { SiteServices } from "../../support/siteServices";
import { statusOf, wrong } from "../../support/status";

const site = new SiteServices();
const taint = "node.cloudprovider.kubernetes.io/uninitialized";
const images = { imageRepository: "images.test/k8s", registryMirrors: { "images.test": [site.registry] } };
const nodes = {
    "control-plane-1": { name: "alpha.example.test" },
    "db-1": { name: "beta", kubeletExtraArgs: { "provider-id": "example://2" } },
};
const cluster = localCluster("e2e-settings", 198, {
    controlPlaneNodes: 1,
    workerNodes: 0,
    workerPools: { db: { count: 1, kubeletExtraArgs: { "max-pods": 40 } } },
    kubeletExtraArgs: { "max-pods": 50 },
    cloudProvider: "external",
    etcdCertSANs: ["old.example.test", "192.0.2.9"],
    nodes,
    ...images,
});

// Needs docker-registry and skopeo.
describe("a cluster with its own node names, kubelet flags, cloud provider, images, DNS servers and etcd SANs", function () {
    this.bail(false);

    before(async () => {
        await site.start();
        try {
            const config = configOf(images);
            for await (const image of imagesToPush(config)) {
                await pushImage(image, registryAt(site.registry, config), { from: join(cacheFolder(), "mirror") });
            }
            assert.deepEqual(await checkMirrors(config), { missing: [], unchecked: [] });
            cluster.configure({
                dnsUpstreams: [await site.dnsServer("192.0.2.1")],
                dnsStubDomains: { local: [await site.dnsServer("192.0.2.2")] },
            });
        } finally {
            await site.releaseSubnet();
        }
        await cluster.start().succeeds();
    });

    after(async () => {
        site.stop();
        await cluster.stop();
    });

    it("has Ready nodes with those names", async () => {
        assert.deepEqual(await cluster.readyNodes(), ["alpha.example.test", "beta"]);
    });

    it("leaves the nodes uninitialized", async () => {
        assert.equal(await get("nodes", `.spec.taints[?(@.key=="${taint}")].effect`), "NoSchedule NoSchedule");
    });

    it("runs the kubelets with the flags of cluster, pool and node", async () => {
        assert.equal(await get("nodes", ".status.capacity.pods"), "50 40");
        assert.equal(await get("nodes", ".spec.providerID"), "example://2");
    });

    it("runs kubeadm's images from the repository", async () => {
        const containers = await cluster.onMachine("control-plane-1", "ctr --namespace k8s.io containers list");

        assert.equal(
            [...new Set(containers.match(/(?<=images\.test\/k8s\/)[\w-]+/g))].sort().join(" "),
            "coredns etcd kube-apiserver kube-controller-manager kube-proxy kube-scheduler pause",
            containers,
        );
    });

    it("forwards DNS queries, except those for Services", async () => {
        await resolves({
            "a.test": "192.0.2.1",
            "a.local": "192.0.2.2",
            "kubernetes.default.svc.cluster.local": "10.96.0.1",
        });
    });

    it("serves etcd with the SANs", async () => {
        assert.deepEqual(await etcdSans(), ["old.example.test 192.0.2.9", "old.example.test 192.0.2.9"]);
    });

    describe("after the nodes are initialized and the settings change", () => {
        let review: string;
        let etcd: string;

        before(async () => {
            await cluster.kubectl(["taint", "nodes", "--all", `${taint}-`]);
            etcd = await cluster.onMachine("control-plane-1", "pidof etcd");
            cluster.configure({
                kubeletExtraArgs: undefined,
                workerPools: { db: { count: 1, kubeletExtraArgs: { "max-pods": 45 } } },
                dnsUpstreams: [await site.dnsServer("192.0.2.3")],
                dnsStubDomains: { "corp.test": [await site.dnsServer("192.0.2.4")] },
                etcdCertSANs: ["new.example.test"],
            });
            review = JSON.stringify(await cluster.review());
            await cluster.start().succeeds();
        });

        it("has listed each change in the review", () => {
            for (const key of ["kubeletExtraArgs", "dnsUpstreams", "dnsStubDomains", "etcdCertSANs"]) {
                assert.match(review, new RegExp(`"why":"[^"]*${key}`));
            }
        });

        it("runs the kubelets with the new flags, and does not taint the nodes again", async () => {
            assert.equal(await get("nodes", ".status.capacity.pods"), "110 45");
            assert.equal(await get("nodes", ".spec.taints[*].key"), "node-role.kubernetes.io/control-plane");
        });

        it("forwards to the new DNS servers", async () => {
            await resolves({ "a.local": "192.0.2.3", "a.corp.test": "192.0.2.4" });
        });

        it("serves etcd with the new SANs, without a restart", async () => {
            assert.deepEqual(await etcdSans(), ["new.example.test", "new.example.test"]);
            assert.equal(await cluster.onMachine("control-plane-1", "pidof etcd"), etcd);
        });

        it("is healthy", async () => {
            const status = await statusOf(cluster);

            assert.deepEqual([status.exitCode, wrong(status)], [0, []], JSON.stringify(status.findings));
        });

        it("changes nothing in a second update", async () => {
            await cluster.pulumi("up", "--expect-no-changes").succeeds();
        });
    });

    describe("after the worker and the DNS keys are removed", () => {
        let output: string;

        before(async () => {
            await cluster.kubectl(["apply", "--filename", "-"], localVolume("beta"));
            await cluster.kubectl(["wait", "pv/data", "--for", "jsonpath={.status.phase}=Bound", "--timeout", "120s"]);
            cluster.configure({ withoutNodes: ["db-1"], dnsUpstreams: undefined, dnsStubDomains: undefined });
            output = await cluster.start().succeeds();
        });

        it("has warned of the worker's local volume, and deleted its Node", async () => {
            assert.equal(await get("nodes", ".metadata.name"), "alpha.example.test");
            assert.match(output, /db-1 holds the local volumes of default\/data/);
        });

        it("uses kubeadm's Corefile again", async () => {
            await resolves({ "kubernetes.default.svc.cluster.local": "10.96.0.1" }, ["deployment/coredns"]);
            assert.match(await cluster.process("control-plane-1", "coredns"), /^\/etc\/coredns\/Corefile$/m);
        });
    });
});

async function get(kind: string, path: string, ...flags: readonly string[]): Promise<string> {
    return (await cluster.kubectl(["get", kind, ...flags, "--output", `jsonpath={.items[*]${path}}`])).trim();
}

/** Checks the answers of every CoreDNS pod, after the rollouts have ended. */
async function resolves(
    answers: Readonly<Record<string, string>>,
    workloads = ["deployment/coredns", "daemonset/node-dns"],
): Promise<void> {
    for (const workload of workloads) {
        await cluster.kubectl(["rollout", "status", "--namespace=kube-system", "--timeout=180s", workload]);
    }
    await waitFor("the answers of all CoreDNS pods", 60, async () => {
        const servers = (
            await get("pods", ".status.podIP", "--namespace=kube-system", "--selector=k8s-app=kube-dns")
        ).split(" ");
        const [pod = ""] = (
            await get(
                "pods",
                ".metadata.name",
                "--namespace=kube-flannel",
                "--field-selector=spec.nodeName=alpha.example.test",
            )
        ).split(" ");
        for (const [name, address] of Object.entries(answers)) {
            const script = servers.map((server) => `nslookup -type=a ${name}. ${server}`).join("; ");
            const text = await cluster.kubectl(["exec", "--namespace=kube-flannel", pod, "--", "sh", "-c", script]);
            assert.equal(text.split(`Address: ${address}\n`).length - 1, servers.length, text);
        }
        return true;
    });
}

/** The scenario's SANs in the certificates that etcd presents to clients and to peers. */
function etcdSans(): Promise<string[]> {
    return Promise.all(
        [2379, 2380].map(async (port) => {
            const script = `openssl s_client -connect 172.31.198.11:${port} </dev/null | openssl x509 -noout -ext subjectAltName`;
            const text = await cluster.onMachine("control-plane-1", script);
            return text.match(/(old|new)\.example\.test|192\.0\.2\.9/g)?.join(" ") ?? text;
        }),
    );
}

function localVolume(node: string): object {
    const common = { apiVersion: "v1", metadata: { name: "data" } };
    const [accessModes, size] = [["ReadWriteOnce"], { storage: "1Mi" }];
    const matchExpressions = [{ key: "kubernetes.io/hostname", operator: "In", values: [node] }];
    const nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
    const items = [
        {
            ...common,
            kind: "PersistentVolume",
            spec: { accessModes, capacity: size, local: { path: "/srv" }, nodeAffinity },
        },
        { ...common, kind: "PersistentVolumeClaim", spec: { accessModes, resources: { requests: size } } },
    ];
    return { apiVersion: "v1", kind: "List", items };
}
