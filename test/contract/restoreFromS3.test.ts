import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import type { KubeadmClusterArgs } from "../../components/kubeadmCluster/args";
import { KubeadmCluster } from "../../components/kubeadmCluster/kubeadmCluster";
import { bastionKeyOf } from "../support/awsOutputs";
import { hostsOf } from "../support/hosts";
import { key, login, sealed, serveBucket } from "../support/s3";
import { snapshot } from "../support/snapshot";
import { AwsStacks } from "./support/awsStacks";
import { requireEngine } from "./support/requireEngine";

const name = "restore-from-s3";
const object = "etcd-20261121T130049Z-manual-etcd-1.db.gz.enc";

describe("a KubeadmCluster with snapshots in S3, under the real engine", () => {
    let stacks: AwsStacks;

    before(function () {
        requireEngine(this);
        stacks = new AwsStacks(["command"]);
    });

    after(() => {
        stacks.remove();
        rmSync(`.state/${name}`, { recursive: true, force: true });
    });

    it("is restored with the key of its last update, which the state keeps secret", async () => {
        const args = {
            hosts: hostsOf(["load-balancer", "control-plane-1", "etcd-1"]) as KubeadmClusterArgs["hosts"],
            hostsKey: bastionKeyOf("none"),
            etcdSnapshots: { to: "s3://backups", endpoint: await serveBucket({ [object]: sealed(snapshot()) }) },
            etcdSnapshotsLogin: { ...login, accessKeyId: "reader" },
        };
        let more: Partial<KubeadmClusterArgs> = { etcdSnapshotsKey: key };
        const stack = await stacks.make(name, "dev", () =>
            Promise.resolve({ key: new KubeadmCluster("prod", { ...args, ...more }).etcdSnapshotsKey }),
        );
        await stack.up();
        assert.deepEqual((await stack.workspace.stackOutputs(name))["key"], { value: key, secret: true });
        assert.doesNotMatch(stacks.stateOf(name), new RegExp(`${key}|secret/of`));

        more = { restoreFrom: `s3://backups/${object}` };
        const log = await stacks.up(stack);

        assert.deepEqual(
            log.filter((line) => /^make .*(-snapshot|etcd-1-settle)$|-upload$/.test(line)),
            [
                "end Command prod-etcd-1-upload",
                "make Command prod-snapshot",
                "make Command prod-etcd-1-settle",
                "make Command prod-etcd-1-upload",
            ],
        );
    });
});
