import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { recommended } from "../../../../base/overrides";
import { fifthFormatRelease, programOf } from "../../../support/earlierRelease";
import { cluster } from "../../support/smallCluster";

describe("a cluster with outdated software", () => {
    const { containerd, runc, etcd } = recommended;

    before(async function () {
        const earlier = programOf(fifthFormatRelease, this);
        await cluster.upWith(earlier).finally(() => {
            rmSync(earlier, { recursive: true });
        });
    });

    it("keeps it under this release, and status names it", async () => {
        await cluster.start().succeeds();

        assert.match(await cluster.onMachine("worker-1", "containerd --version"), /2\.3\.7/);
        assert.match(
            (await cluster.status()).output,
            /outdated software: containerd 2\.3\.7, runc 1\.4\.3, etcd 3\.7\.0/,
        );
    });

    it("refuses a download with another checksum, although the mirror lists it", async () => {
        cluster.configure({ software: { runc: `${runc}@sha256:${"0".repeat(64)}` } });

        assert.match(await cluster.pulumi("up").fails(), /runc\.\w+ has checksum \w+, not 0{64}/);
    });

    it("is drained and updated when asked", async () => {
        cluster.configure({ software: { containerd, runc, etcd } });

        assert.match(await cluster.start().succeeds(), /worker-1.*drained, then containerd restarts/);

        const nodes = await cluster.kubectl(["get", "nodes", "--output", "wide"]);
        assert.equal(nodes.match(new RegExp(` Ready .*containerd://v?${containerd}`, "g"))?.length, 2, nodes);
        assert.ok((await cluster.onMachine("worker-1", "runc --version")).includes(runc));
        await cluster.onMachine("control-plane-1", `grep etcd:${etcd}-0 /etc/kubernetes/manifests/etcd.yaml`);
        assert.doesNotMatch((await cluster.status()).output, /outdated/);
    });
});
