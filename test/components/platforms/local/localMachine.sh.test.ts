import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const script = programScript("local-machine");

describe("local-machine.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("removes its container, and succeeds if there is none", () => {
        node.stub("docker", "[[ $1 != inspect ]]");

        assert.equal(remove().status, 0);
        node.stub("docker", "echo 'Error: No such container: e2e-worker-1' >&2; exit 1");
        assert.equal(remove().status, 0);
    });

    it("thaws frozen processes if its container cannot be removed", () => {
        node.write("/sys/fs/cgroup/freezer/tasks");
        node.stub("docker", '[[ $1 != rm || -e $LOG/thawed ]] || exit 1; [[ $1 != run ]] || touch "$LOG/thawed"');

        assert.equal(remove().status, 0);
        assert.match(node.calls("docker run")[0] ?? "", / --volume \S+\/sys\/fs\/cgroup\/freezer:\/freezer .*THAWED/);
    });

    it("does not mount the freezer with cgroup v2, where Docker would create a cgroup of that name", () => {
        node.stub("docker", "[[ $1 != rm ]]");

        assert.equal(remove().status, 97);
        assert.deepEqual(node.calls("docker run"), []);
    });

    it("reports why its container cannot be removed", () => {
        node.stub("docker", "[[ $1 != rm ]] || { echo 'did not receive an exit event'; exit 1; }");

        const run = remove();

        assert.equal(run.status, 97);
        assert.match(
            run.stderr,
            /seen: {4}the container e2e-worker-1 cannot be removed: did not receive an exit event\n/,
        );
    });

    it("does not treat the container as removed if Docker is unreachable", () => {
        const words = "dial unix /var/run/docker.sock: connect: no such file or directory";
        node.stub("docker", `echo '${words}' >&2; exit 1`);

        const run = remove();

        assert.equal(run.status, 97);
        assert.match(run.stderr, /cannot be removed: dial unix .*: connect: no such file or directory\n/);
        assert.match(run.stderr, /cause: {3}Docker does not answer, or/);
    });

    function remove(): Run {
        return node.run(
            script,
            {
                NODE: "worker-1",
                CLUSTER: "e2e",
                ADDRESS: "172.30.0.21",
                IPV6_ADDRESS: "",
                IMAGE: "pulumi-kubeadm/machine:bookworm",
                PUBLISH: "",
                CPUS: "",
                MEMORY_MEBIBYTES: "",
                HOST_KEY: "the key",
                AUTHORIZED_KEY: "ssh-ed25519 AAAA",
            },
            "delete",
        );
    }
});
