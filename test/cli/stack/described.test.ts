import assert from "node:assert/strict";
import { queueOf } from "../../../cli/commands/reboot/plan";
import { checkHealth } from "../../../cli/health/checkHealth";
import { nodesOf } from "../../../cli/stack/described";
import { parseCluster } from "../../../cli/stack/parseCluster";
import { describedBy } from "../../support/describedBy";
import { seenCluster, stackOutputs } from "../../support/seenCluster";

const onlyKey = ["-o", "IdentitiesOnly=yes", "-o", "IdentityAgent=none"];
const login = [...onlyKey, "-i", "login-key", "-o", "UserKnownHostsFile=known_hosts"];

describe("the description of a cluster without the output access", () => {
    it("comes from the stack's outputs", () => {
        assert.deepEqual(describedBy(stackOutputs(1, 1)), {
            autoscalingPools: ["batch"],
            clusterName: "dev",
            endpoint: "172.30.0.5:6443",
            machines: [
                {
                    name: "load-balancer",
                    role: "load-balancer",
                    ssh: [...login, "admin@load-balancer"],
                    keyFolder: ".",
                },
                {
                    name: "control-plane-1",
                    role: "control-plane",
                    version: "1.37.1",
                    ssh: [...login, "admin@control-plane-1"],
                    keyFolder: ".",
                },
                {
                    name: "worker-1",
                    role: "worker",
                    version: "1.37.1",
                    ssh: [...login, "admin@worker-1"],
                    keyFolder: ".",
                },
            ],
            hasKubeProxy: true,
            hasFlannel: true,
            etcdMembers: ["control-plane-1"],
        });
        assert.equal(parseCluster(stackOutputs()).kubeconfig, "the kubeconfig");
    });

    it("recognizes etcd machines by role, or by name if the nodes output lacks them", () => {
        const described = describedBy({
            ...stackOutputs(),
            facts: { clusterName: "dev", controlPlaneEndpoint: "lb:6443", etcd: "external" },
            nodes: [
                { name: "control-plane-1", role: "control-plane", version: "1.37.1" },
                { name: "store", role: "etcd" },
            ],
            sshCommands: { "control-plane-1": "ssh a@1", "etcd-1": "ssh a@2", store: "ssh a@3" },
        });

        assert.deepEqual(described.etcdMembers, ["etcd-1", "store"]);
        assert.deepEqual(
            nodesOf(described).map(({ name }) => name),
            ["control-plane-1"],
        );
    });

    it("names a machine after its Kubernetes node", () => {
        const { machines, etcdMembers } = describedBy({
            ...stackOutputs(),
            nodes: [
                {
                    name: "control-plane-1",
                    nodeName: "control-plane-1-i0a1b2",
                    role: "control-plane",
                    version: "1.37.1",
                },
            ],
            sshCommands: { bastion: "ssh a@1", "control-plane-1": "ssh a@2" },
        });

        assert.deepEqual(
            machines.map(({ name, ssh }) => [name, ssh]),
            [
                ["bastion", [...login, "a@1"]],
                ["control-plane-1-i0a1b2", [...login, "a@2"]],
            ],
        );
        assert.deepEqual(etcdMembers, ["control-plane-1-i0a1b2"]);
    });

    it("keeps the machine's name for reboots and for advice about the configuration", () => {
        const nodes = [{ name: "control-plane-1", nodeName: "alpha", role: "control-plane", version: "1.37.1" }];
        const described = describedBy({ ...stackOutputs(1, 0), nodes });
        const seen = seenCluster(described, { machines: { alpha: "timed out" } });

        const findings = checkHealth(described, seen, { certificateDays: 0 });

        assert.match(findings.map(({ repair }) => repair).join(), /add control-plane-1 to the "replace" list/);
        assert.deepEqual(
            queueOf(described, seen, ["control-plane-1", "alpha"]).map(({ name }) => name),
            ["alpha"],
        );
    });

    it("keeps the jump host and its key", () => {
        const command =
            'ssh -i key -o ProxyCommand="ssh -i .state/dev/admin-key -W %h:%p admin@198.51.100.1" admin@10.0.0.1';
        const { machines } = describedBy({
            ...stackOutputs(),
            sshCommands: { bastion: "ssh a@1", "worker-1": command },
        });

        assert.deepEqual(
            machines.map(({ role, ssh }) => [role, ssh]),
            [
                ["bastion", [...login, "a@1"]],
                [
                    "worker",
                    [
                        ...login,
                        "-o",
                        "ProxyCommand=ssh -i admin-key -o UserKnownHostsFile=known_hosts -F none -o BatchMode=yes -o IdentitiesOnly=yes -o StrictHostKeyChecking=yes -W %h:%p admin@198.51.100.1",
                        "admin@10.0.0.1",
                    ],
                ],
            ],
        );
    });

    it("recognizes the admin machine by its name", () => {
        const { machines } = describedBy({ ...stackOutputs(), sshCommands: { admin: "ssh root@1" } });

        assert.deepEqual(
            machines.map(({ name, role }) => [name, role]),
            [["admin", "bastion"]],
        );
    });

    it("says what to do about outputs of a cluster that was never completed", () => {
        assert.throws(() => describedBy({}), {
            message: "the stack's outputs have no clusterName; run npm start to finish setting up the cluster",
        });
    });

    it("refuses a machine with an unknown role", () => {
        assert.throws(() => describedBy({ ...stackOutputs(), sshCommands: { "jump-host": "ssh a@1" } }), {
            message: "the stack's outputs have no role for the machine jump-host; run npm start to update the outputs",
        });
    });
});
