import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { checkSnapshot } from "../../../components/etcd/snapshotFile";
import { emptyDatabase, snapshot, snapshotFile } from "../../support/snapshot";

describe("checkSnapshot", () => {
    it("returns the checksum of a complete snapshot", async () => {
        const file = snapshotFile(snapshot());

        assert.deepEqual(await checkSnapshot(file), {
            file,
            checksum: createHash("sha256").update(snapshot()).digest("hex"),
            problems: [],
        });
    });

    it("refuses a missing file", async () => {
        assert.deepEqual(await problemsOf("/nowhere/etcd.db"), [
            "restoreFrom: there is no file FILE; relative paths are resolved from the project folder",
        ]);
    });

    const notOne =
        "restoreFrom: FILE is not an etcd snapshot; take one with `npm run backup`, or list existing ones with `npm run backup -- --list`";
    const cases: { title: string; content: Buffer; checksum?: string; expected: string }[] = [
        { title: "is empty", content: Buffer.alloc(0), expected: notOne },
        { title: "is not a database", content: snapshot({ database: Buffer.alloc(8192) }), expected: notOne },
        { title: "is a database without an appended hash", content: emptyDatabase(), expected: notOne },
        { title: "is truncated", content: snapshot().subarray(0, -1), expected: notOne },
        {
            title: "has no checksum file",
            content: snapshot(),
            checksum: "",
            expected:
                "restoreFrom: there is no FILE.sha256, which `npm run backup` writes beside a snapshot; copy that file too",
        },
        {
            title: "does not match its checksum file",
            content: snapshot(),
            checksum: "0".repeat(64),
            expected:
                "restoreFrom: FILE does not match the checksum in FILE.sha256; the snapshot was modified or truncated, so use another copy",
        },
        {
            title: "has a malformed checksum file",
            content: snapshot(),
            checksum: "etcd.db",
            expected:
                "restoreFrom: FILE does not match the checksum in FILE.sha256; the snapshot was modified or truncated, so use another copy",
        },
        {
            title: "does not match etcd's integrity hash",
            content: snapshot({ hash: Buffer.alloc(32) }),
            expected: "restoreFrom: FILE does not match the integrity hash that etcd appended; use another snapshot",
        },
    ];

    for (const { title, content, checksum, expected } of cases) {
        it(`refuses a file that ${title}`, async () => {
            assert.deepEqual(await problemsOf(snapshotFile(content, checksum)), [expected]);
        });
    }
});

/** The problems of a snapshot file, with its path replaced by FILE. */
async function problemsOf(file: string): Promise<string[]> {
    const { problems } = await checkSnapshot(file);
    return problems.map((problem) => problem.replaceAll(file, "FILE"));
}
