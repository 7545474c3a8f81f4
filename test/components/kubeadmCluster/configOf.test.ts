import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { configOf } from "../../../components/kubeadmCluster/configOf";
import { nodeNames } from "../../../config/rules/nodes";
import { etcdNames } from "../../../config/rules/etcd";
import { bastionKeyOf } from "../../support/awsOutputs";
import { factsOf } from "../../support/factsOf";
import { hostsOf } from "../../support/hosts";
import { toS3 } from "../../support/s3";

const hostsKey = bastionKeyOf("none");
const front = ["load-balancer", "control-plane-1"];

describe("the configuration derived from KubeadmCluster arguments", () => {
    it("keeps node names while `nodes` has unknown values in a preview", () => {
        const unknown = pulumi.runtime.deserializeProperty(pulumi.runtime.unknownValue, true) as unknown;
        const named = { "worker-1": { name: "a" } };
        const read = (nodes: unknown) =>
            configOf(
                "prod",
                { hosts: hostsOf([...front, "worker-1", "worker-2"]), hostsKey, nodes },
                factsOf({ nodes: named }),
            ).nodes;
        const added = { name: unknown, kubeletExtraArgs: { v: "2", "provider-id": unknown } };

        assert.deepEqual(read({ ...named, "worker-2": added }), {
            ...named,
            "worker-2": { kubeletExtraArgs: { v: "2" } },
        });
        assert.deepEqual(read({ "worker-1": { name: unknown } }), named);
        assert.deepEqual(read(unknown), named);
    });

    it("accepts S3 credentials that are unknown in a preview", () => {
        const etcdSnapshotsLogin = {
            accessKeyId: "writer",
            secretAccessKey: pulumi.runtime.deserializeProperty(pulumi.runtime.unknownValue, true) as unknown,
        };

        const config = configOf("prod", { hosts: hostsOf(front), hostsKey, ...toS3, etcdSnapshotsLogin });

        assert.equal(config.etcdSnapshotsLogin?.secretAccessKey, "known by the update");
    });

    for (const [title, machines, more, controlPlanes, workers, etcd] of [
        ["one node", front, {}, ["control-plane-1"], [], []],
        ["workers", [...front, "worker-1", "worker-2"], {}, ["control-plane-1"], ["worker-1", "worker-2"], []],
        [
            "a gap in the worker numbers",
            [...front, "worker-1", "worker-3"],
            {},
            front.slice(1),
            ["worker-1", "worker-3"],
            [],
        ],
        ["external etcd", [...front, "etcd-1"], {}, front.slice(1), [], ["etcd-1"]],
        [
            "a pool",
            [...front, "gpu-1", "gpu-3"],
            { workerPools: { gpu: { labels: { gpu: "true" } } } },
            front.slice(1),
            ["gpu-1", "gpu-3"],
            [],
        ],
    ] as const) {
        it(`derives the nodes from the machine names: ${title}`, () => {
            const config = configOf("prod", { hosts: hostsOf(machines), hostsKey, ...more });

            assert.deepEqual(nodeNames(config), { controlPlanes: [...controlPlanes], workers: [...workers] });
            assert.deepEqual(etcdNames(config), [...etcd]);
        });
    }

    it("reports all problems at once", () => {
        const hosts = hostsOf(["load-balancer", "control-plane-1", "control-plane-2"]);

        assert.throws(
            () =>
                configOf("Prod", {
                    hosts,
                    hostsKey,
                    podSubnet: "10.0.0.0/8",
                    certSANs: ["x_y!"],
                    kubelet: { maxPod: 9 },
                }),
            (error: Error) => {
                assert.match(error.message, /^KubeadmCluster Prod has [5-9] problems:\n/);
                for (const key of ["clusterName", "controlPlaneNodes", "podSubnet", "certSANs", "kubelet"]) {
                    assert.match(error.message, new RegExp(`^  ${key}: `, "m"));
                }
                return true;
            },
        );
    });

    it("refuses misspelled arguments and those of another platform", () => {
        assert.throws(
            () => configOf("prod", { hosts: hostsOf(front), hostsKey, awsZones: [], apiServerExtraArg: {} }),
            /has 2 problems:\n {2}unknown argument awsZones; .*\n {2}unknown argument apiServerExtraArg; did you mean apiServerExtraArgs\?$/,
        );
    });

    describe("before a machine is created", () => {
        const { unknown } = pulumi as unknown as { unknown: unknown };
        const hosts = { ...hostsOf(front), "worker-1": { address: unknown, hostKey: unknown, user: "admin" } };

        it("is validated as far as its values are known", () => {
            const config = configOf("prod", { hosts, hostsKey: unknown, certSANs: [unknown] });

            assert.deepEqual(nodeNames(config).workers, ["worker-1"]);
            assert.deepEqual(config.certSANs, []);
            assert.throws(
                () => configOf("prod", { hosts: { ...hosts, "wroker-1": {} }, hostsKey: unknown }),
                /wroker-1/,
            );
        });
    });
});
