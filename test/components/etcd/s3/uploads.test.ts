import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import { folderUrl } from "../../../../components/etcd/s3/uploads";
import { mockCluster } from "../../../support/mockCluster";
import { key, toS3 } from "../../../support/s3";

describe("uploads of snapshots", () => {
    for (const [title, given, expected] of [
        ["no machine if no bucket is configured", {}, []],
        ["control planes", toS3, ["control-plane-1-upload"]],
        ["the machines of external etcd", { ...toS3, etcd: "external", etcdNodes: 1 }, ["etcd-1-upload"]],
    ] as const) {
        it(`are set up on ${title}`, async () => {
            const names = (await (await mockCluster(given)).resources()).map(({ name }) => name);

            assert.deepEqual(
                names.filter((name) => name.endsWith("-upload")),
                expected,
            );
        });
    }

    it("give a machine the key and the write login, not the read login, and show none of them", async () => {
        const etcdSnapshotsReadLogin = { accessKeyId: "reader", secretAccessKey: "reader" };
        const engine = await mockCluster({ ...toS3, etcdSnapshotsReadLogin, etcdSnapshotsKey: key });

        const { inputs } = await engine.resource("control-plane-1-upload");
        const script = gunzipSync(
            Buffer.from(/^REMOTE_SCRIPT='(.*)'$/m.exec(String(inputs.stdin))?.[1] ?? "", "base64"),
        );
        assert.deepEqual(
            [key, "writer", "reader"].filter((each) => script.includes(each)),
            [key, "writer"],
        );
        assert.deepEqual((await engine.resource("dev-uploads")).inputs, toS3.etcdSnapshots);
    });

    for (const [given, url] of [
        [{ to: "s3://backups/a/b", region: "eu-west-1" }, "https://backups.s3.eu-west-1.amazonaws.com/a/b/"],
        [{ to: "s3://our.backups", region: "eu-west-1" }, "https://s3.eu-west-1.amazonaws.com/our.backups/"],
        [{ to: "s3://backups/a", endpoint: "http://10.0.0.9:9000" }, "http://10.0.0.9:9000/backups/a/"],
    ] as const) {
        it(`go to ${url}`, () => {
            assert.equal(folderUrl(given), url);
        });
    }
});
