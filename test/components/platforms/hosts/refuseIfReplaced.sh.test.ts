import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { scriptText } from "../../../support/programScripts";

const text = scriptText("refuse-if-replaced.sh");
const mark = "/etc/kubernetes/pulumi-kubeadm/member";
const identity = "10.0.0.11 ssh-ed25519 AAAA/b+c=";

describe("refuse-if-replaced.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.write(mark);
        node.write("/var/lib/pulumi-kubeadm/machine-of", `prod 1a2b\n${identity}\nworker-1\n`);
        isMachine(identity);
    });

    it("lets the kubelet start if its Node is annotated with this machine", () => {
        assert.deepEqual(asked(), { status: 0, stderr: "" });
        assert.deepEqual(node.calls("kubectl"), [
            `kubectl --kubeconfig ${node.path("/etc/kubernetes/kubelet.conf")} --request-timeout 5s get node worker-1 --output jsonpath={.metadata.annotations.pulumi-kubeadm/machine}`,
        ]);
    });

    it("blocks the kubelet of a machine that has been replaced", () => {
        isMachine("10.0.0.12 ssh-ed25519 AAAA/b+c=");

        assert.deepEqual(asked(), {
            status: 1,
            stderr: "another machine has replaced this one as worker-1; reset this machine before reusing it\n",
        });
    });

    it("uses admin.conf on a control plane, where kubelet.conf points only to the local API server", () => {
        node.write("/etc/kubernetes/admin.conf");

        asked();

        assert.match(node.calls("kubectl").join(), /--kubeconfig \S+\/admin\.conf /);
    });

    it("looks up a custom node name", () => {
        node.write("/etc/kubernetes/pulumi-kubeadm/node-name", "db1\n");

        asked();

        assert.match(node.calls("kubectl").join(), / get node db1 /);
    });

    const others = [
        { title: "no API server answers", answer: "exit 1" },
        { title: "the Node has no machine annotation yet", answer: ":" },
    ];
    others.forEach(({ title, answer }) => {
        it(`lets the kubelet start while ${title}`, () => {
            node.stub("kubectl", answer);

            assert.equal(asked().status, 0);
        });
    });

    it("skips the check while the machine is joining", () => {
        node.remove(mark);
        isMachine("an earlier one");

        assert.equal(asked().status, 0);
        assert.deepEqual(node.calls("kubectl"), []);
    });

    function isMachine(name: string): void {
        node.stub("kubectl", `echo '${name}'`);
    }

    function asked(): Pick<Run, "status" | "stderr"> {
        const { status, stderr } = node.run({ render: () => text }, {});
        return { status, stderr };
    }
});
