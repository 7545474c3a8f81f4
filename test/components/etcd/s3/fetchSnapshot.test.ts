import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type FetchSnapshotArgs, fetchSnapshot } from "../../../../components/etcd/s3/fetchSnapshot";
import { checkSnapshot } from "../../../../components/etcd/snapshotFile";
import { key, login, sealed, serveBucket } from "../../../support/s3";
import { snapshot } from "../../../support/snapshot";

const of = (day: number): string => `prod/etcd-202611${day}T120000Z-manual-etcd-1.db.gz.enc`;
const urlOf = (day: number): string => `s3://backups/${of(day)}`;

describe("a snapshot that is fetched from S3", () => {
    let endpoint: string;
    let backups: string;

    before(async () => {
        const whole = sealed(snapshot());
        endpoint = await serveBucket({
            [of(11)]: Buffer.from(whole).fill(0, 32, 48),
            [of(14)]: whole,
            [of(12)]: whole.subarray(0, -16),
            [of(13)]: Buffer.alloc(0),
            "prod/etcd-notes.txt": whole,
        });
    });

    beforeEach(() => {
        backups = mkdtempSync(join(tmpdir(), "backups-"));
    });

    afterEach(() => {
        rmSync(backups, { recursive: true });
    });

    it("can be restored, is readable only by its owner, and is ignored by git", async () => {
        const file = await fetch({});

        assert.equal(file, join(backups, "backups/prod/etcd-20261114T120000Z-manual-etcd-1.db"));
        assert.deepEqual(readFileSync(file), snapshot());
        assert.deepEqual((await checkSnapshot(file)).problems, []);
        assert.equal(statSync(file).mode & 0o777, 0o600);
        assert.equal(readFileSync(join(backups, ".gitignore"), "utf8"), "*\n");
    });

    it("is decrypted with a key from before a rotation", async () => {
        const file = await fetch({ key: "1".repeat(64), olderKeys: ["2".repeat(64), key, "3".repeat(64)] });

        assert.deepEqual(readFileSync(file), snapshot());
    });

    const changed = /^the snapshot was modified, or encrypted with another key; /;
    const refused: [string, Partial<FetchSnapshotArgs>, RegExp][] = [
        ["was changed", { url: urlOf(11) }, changed],
        ["is truncated", { url: urlOf(12) }, changed],
        ["is empty", { url: urlOf(13) }, changed],
        ["was encrypted with a different key", { key: "1".repeat(64) }, changed],
        [
            "matches neither the current key nor an older one",
            { key: "1".repeat(64), olderKeys: ["2".repeat(64)] },
            changed,
        ],
        [
            "cannot be decrypted because the stack has no key",
            { key: undefined },
            /^this stack has no key to decrypt the snapshot; set etcdSnapshotsKey /,
        ],
        [
            "does not exist",
            { url: urlOf(15) },
            /: No such key; to see the available snapshots, run `npm run backup -- --list`/,
        ],
        [
            "is a folder",
            { url: "s3://backups/prod" },
            new RegExp(`the newest snapshot in this folder is ${urlOf(14)}$`),
        ],
        ["is an empty folder", { url: "s3://backups/pro" }, /no snapshots were found under that URL either$/],
    ];
    for (const [title, given, message] of refused) {
        it(`is refused and leaves nothing when it ${title}`, async () => {
            await assert.rejects(fetch(given), { message });

            assert.doesNotMatch(readdirSync(backups, { recursive: true }).join(" "), /partial|\.db/);
        });
    }

    it("asks for another login if this one may only write", async () => {
        await assert.rejects(fetch({ access: { endpoint, login } }), /Access Denied; set etcdSnapshotsReadLogin /);
    });

    function fetch(given: Partial<FetchSnapshotArgs>): Promise<string> {
        const access = { endpoint, login: { ...login, accessKeyId: "reader" } };
        return fetchSnapshot({ url: urlOf(14), access, key, backups, ...given });
    }
});
