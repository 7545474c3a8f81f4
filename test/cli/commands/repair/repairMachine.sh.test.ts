import assert from "node:assert/strict";
import { type FakeNode, fakeNode } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const script = programScript("repair-machine");
const subnet = "/run/flannel/subnet.env";

describe("repair-machine.sh", () => {
    let node: FakeNode;
    const repair = (DO: string, TARGET = "") => node.run(script, { NODE: "node-1", DO, TARGET });

    beforeEach(() => {
        node = fakeNode();
    });

    it("unmasks, enables and starts a unit without waiting for it", () => {
        node.stub("systemctl", { "reset-failed": "exit 1" });

        assert.equal(repair("start", "etcd").status, 0);
        assert.deepEqual(
            node.calls("systemctl"),
            ["unmask --quiet", "reset-failed", "enable --quiet", "start --no-block"].map(
                (verb) => `systemctl ${verb} etcd`,
            ),
        );
    });

    it("forgets the installed version of one binary only", () => {
        const folder = "/usr/local/lib/pulumi-kubeadm";
        node.write(`${folder}/kubelet`);
        node.write(`${folder}/kubeadm`);

        assert.equal(repair("forget", "kubelet").status, 0);
        assert.deepEqual([node.exists(`${folder}/kubelet`), node.exists(`${folder}/kubeadm`)], [false, true]);
    });

    describe("for a deleted Node", () => {
        beforeEach(() => {
            node.write(subnet);
            node.write("/sys/class/net/cni0");
            node.stub("ip");
        });

        const changes = () => node.calls().filter((line) => /^(ip|systemctl) /.test(line));

        it("removes flannel's old subnet, then restarts the kubelet", () => {
            node.stub("kubectl", { "get node ": 'grep --quiet "restart kubelet" "$LOG/calls"' });

            assert.equal(repair("register").status, 0);
            assert.deepEqual(changes(), ["ip link delete cni0", "systemctl restart kubelet"]);
            assert.equal(node.exists(subnet), false);
        });

        for (const [title, pods] of [
            ["remain", "echo pod/app"],
            ["cannot be listed", "exit 1"],
        ] as const) {
            it(`changes nothing if its pods ${title}`, () => {
                node.stub("kubectl", { "get node ": "exit 1", "get pods": pods });

                assert.deepEqual([repair("register").status, changes(), node.exists(subnet)], [97, [], true]);
            });
        }

        it("changes nothing if it has registered in the meantime", () => {
            node.stub("kubectl");

            assert.deepEqual([repair("register").status, changes(), node.exists(subnet)], [0, [], true]);
        });

        it("fails if the kubelet does not register it", () => {
            node.stub("kubectl", { "get node ": "echo NotFound; exit 1" });

            assert.match(repair("register").stderr, /the kubelet did not register its Node: NotFound/);
        });
    });

    it("restores the admin binding with a short-lived credential that it neither stores nor prints", () => {
        node.write("/etc/kubernetes/manifests/kube-apiserver.yaml", "    - --advertise-address=10.0.0.11\n");
        node.stub("kubeadm", "echo the-credential");
        node.stub("kubectl", { "create clusterrolebinding kubeadm:cluster-admins": "echo the-binding" });

        const { status, stdout, stderr } = repair("grant-admin");

        assert.equal(status, 0, stderr);
        assert.match(node.calls("kubeadm").join(), /--org system:masters --validity-period 5m/);
        assert.match(node.inputs(), /advertiseAddress: 10\.0\.0\.11\n[^]*the-credential\n[^]*the-binding/);
        assert.doesNotMatch(JSON.stringify([stdout, stderr, node.calls(), node.files()]), /the-credential/);
    });

    for (const [title, answer, status] of [
        ["compacts etcd to its current revision", "", 0],
        ["accepts that etcd is already compacted", "echo 'required revision has been compacted' >&2; exit 1", 0],
        ["fails if etcd cannot be compacted", "echo 'no leader' >&2; exit 1", 97],
    ] as const) {
        it(title, () => {
            node.stub("etcdctl", { "endpoint status": `echo '"Revision" : 42\n"RaftTerm" : 2'`, compact: answer });

            assert.equal(repair("compact").status, status);
            assert.match(node.calls("etcdctl").join(), /compact --physical 42$/);
        });
    }

    it("addresses only the local member, with the certificate of stacked or external etcd", () => {
        node.stub("etcdctl");
        node.stub("sync");
        repair("defragment");
        node.write("/etc/etcd/pki/server.crt");
        repair("disarm");

        const [stacked = "", external = ""] = node.calls("etcdctl --endpoints https://127.0.0.1:2379 ");
        assert.match(stacked, /pki\/etcd\/healthcheck-client\.key .* defrag$/);
        assert.match(node.calls("sync").join(), /\/var\/lib\/etcd\/member\/snap$/);
        assert.match(external, /etcd\/pki\/server\.key .* alarm disarm$/);
    });
});
