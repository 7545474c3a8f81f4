import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { scriptText } from "../../support/programScripts";

const text = scriptText("etcd-snapshot.sh");
const folder = "/var/lib/pulumi-kubeadm/etcd-snapshots";
/** Start of a df stub for a 20 MiB disk, of which the kubelet needs 3 MiB free. */
const twentyMebibytes = "echo Bytes; [[ $1 != --output=size ]] || { echo 20971520; exit; }";
const certificate = "/etc/kubernetes/pki/etcd/healthcheck-client.crt";

describe("etcd-snapshot.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("date", "echo 20261121T120000Z");
        node.stub("etcdctl", saves("data"));
        node.stub("etcdutl");
        keep(3);
    });

    it("writes a verified snapshot and its checksum, readable only by root, and prints its path", () => {
        const run = snapshot("scheduled");

        assert.equal(run.stderr, "");
        assert.equal(run.stdout, `${node.path(folder)}/etcd-20261121T120000Z-scheduled.db\n`);
        const content = node.read(`${folder}/etcd-20261121T120000Z-scheduled.db`);
        assert.equal(content.slice(0, 4), "data");
        assert.equal(
            node.read(`${folder}/etcd-20261121T120000Z-scheduled.db.sha256`),
            `${sumOf(`${folder}/etcd-20261121T120000Z-scheduled.db`)}  etcd-20261121T120000Z-scheduled.db\n`,
        );
        assert.equal(node.mode(folder), "700");
        assert.equal(node.mode(`${folder}/etcd-20261121T120000Z-scheduled.db`), "600");
        assert.equal(node.mode(`${folder}/etcd-20261121T120000Z-scheduled.db.sha256`), "600");
    });

    it("connects to the local member with the configured certificate", () => {
        node.stub("etcdctl", `echo "$ETCDCTL_ENDPOINTS $ETCDCTL_CERT" >&2; exit 1`);

        assert.match(snapshot("manual").stderr, new RegExp(`https://127\\.0\\.0\\.1:2379 \\S*${certificate}\n$`));
        assert.deepEqual(node.calls("etcdctl"), ["etcdctl snapshot save partial"]);
    });

    it("with `current`, takes no snapshot of a member without quorum", () => {
        node.stub("etcdctl", { "endpoint health": "echo 127.0.0.1:2379 is unhealthy >&2; exit 1" });

        const run = snapshot("manual", "current");

        assert.equal(run.stderr, "no snapshot of etcd: etcdctl endpoint health failed: 127.0.0.1:2379 is unhealthy\n");
        assert.deepEqual(node.calls("etcdctl"), ["etcdctl endpoint health"]);
        assert.deepEqual(files(), ["lock"]);
    });

    it("keeps the newest snapshots, scheduled or not", () => {
        ["0800Z-scheduled", "0900Z-before-v1.37.1", "1000Z-scheduled"].forEach((name) => {
            node.write(`${folder}/etcd-20261121T${name}.db`);
            node.write(`${folder}/etcd-20261121T${name}.db.sha256`);
        });

        snapshot("scheduled");

        assert.deepEqual(files(), [
            "etcd-20261121T0900Z-before-v1.37.1.db",
            "etcd-20261121T0900Z-before-v1.37.1.db.sha256",
            "etcd-20261121T1000Z-scheduled.db",
            "etcd-20261121T1000Z-scheduled.db.sha256",
            "etcd-20261121T120000Z-scheduled.db",
            "etcd-20261121T120000Z-scheduled.db.sha256",
            "lock",
        ]);
    });

    describe("when disk space is low", () => {
        const names = ["0700Z-scheduled", "0800Z-before-v1.37.1", "0900Z-scheduled", "1000Z-scheduled"];

        beforeEach(() => {
            keep(9);
            names.forEach((name) => {
                node.write(`${folder}/etcd-20261121T${name}.db`);
                node.write(`${folder}/etcd-20261121T${name}.db.sha256`);
            });
            node.write("/var/lib/etcd/member/snap/db", "x".repeat(2 * 1048576));
        });

        it("removes the oldest scheduled snapshots until there is enough space", () => {
            node.stub(
                "df",
                `${twentyMebibytes}; [[ -e etcd-20261121T0700Z-scheduled.db ]] && echo 3145728 || echo 5242880`,
            );

            assert.equal(snapshot("scheduled").status, 0);
            assert.deepEqual(databases(), [
                "etcd-20261121T0800Z-before-v1.37.1.db",
                "etcd-20261121T0900Z-scheduled.db",
                "etcd-20261121T1000Z-scheduled.db",
                "etcd-20261121T120000Z-scheduled.db",
            ]);
        });

        it("removes snapshots before the kubelet would evict pods", () => {
            node.write("/var/lib/etcd/member/snap/db", "x".repeat(1048576));
            node.stub(
                "df",
                `${twentyMebibytes}; [[ -e etcd-20261121T0900Z-scheduled.db ]] && echo 3145728 || echo 3145729`,
            );

            assert.equal(snapshot("scheduled").status, 0);
            assert.deepEqual(databases(), [
                "etcd-20261121T0800Z-before-v1.37.1.db",
                "etcd-20261121T1000Z-scheduled.db",
                "etcd-20261121T120000Z-scheduled.db",
            ]);
        });

        it("keeps the newest and all unscheduled snapshots, and reports the lack of space", () => {
            node.stub("df", `${twentyMebibytes}; echo 3145728`);

            const run = snapshot("scheduled");

            assert.equal(run.status, 1);
            assert.match(run.stderr, /^no snapshot of etcd: 3 MiB are free in /);
            assert.deepEqual(databases(), [
                "etcd-20261121T0800Z-before-v1.37.1.db",
                "etcd-20261121T1000Z-scheduled.db",
            ]);
        });

        it("removes all scheduled snapshots if the newest is a manual one", () => {
            node.write(`${folder}/etcd-20261121T1100Z-manual.db`);
            node.stub("df", `${twentyMebibytes}; echo 3145728`);

            snapshot("scheduled");

            assert.deepEqual(databases(), ["etcd-20261121T0800Z-before-v1.37.1.db", "etcd-20261121T1100Z-manual.db"]);
        });

        function databases(): string[] {
            return files().filter((file) => file.endsWith(".db"));
        }
    });

    it("removes the leftovers of an interrupted run", () => {
        node.write(`${folder}/partial.part`);
        node.write(`${folder}/etcd-20261121T0800Z-scheduled.db.sha256`);

        snapshot("scheduled");

        assert.deepEqual(files(), [
            "etcd-20261121T120000Z-scheduled.db",
            "etcd-20261121T120000Z-scheduled.db.sha256",
            "lock",
        ]);
    });

    describe("fails, keeps older snapshots and leaves no partial file, when", () => {
        beforeEach(() => {
            keep(1);
            node.write(`${folder}/etcd-20261121T0800Z-scheduled.db`);
            node.write(`${folder}/etcd-20261121T0800Z-scheduled.db.sha256`);
        });

        const cases: { title: string; stub: () => void; seen: RegExp }[] = [
            {
                title: "etcd does not answer",
                stub: () => {
                    node.stub("etcdctl", "echo half >partial.part; echo connection refused >&2; exit 1");
                },
                seen: /^no snapshot of etcd: timeout 600 etcdctl failed: connection refused\n$/,
            },
            {
                title: "the snapshot is truncated",
                stub: () => {
                    node.stub("etcdctl", `${saves("data")}; head -c 20 partial >cut; mv cut partial`);
                },
                seen: /^no snapshot of etcd: the snapshot does not match its embedded hash\n$/,
            },
            {
                title: "the snapshot's database is corrupt",
                stub: () => {
                    node.stub("etcdutl", "echo page 7 is broken; exit 1");
                },
                seen: /^no snapshot of etcd: etcdutl snapshot status failed: page 7 is broken\n$/,
            },
            {
                title: "too little disk space would remain for etcd",
                stub: () => {
                    node.write("/var/lib/etcd/member/snap/db", "x".repeat(2 * 1048576));
                    node.stub("df", `${twentyMebibytes}; echo 3145728`);
                },
                seen: /^no snapshot of etcd: 3 MiB are free in \S+, but twice the size of etcd's data is required: 4 MiB\n$/,
            },
            {
                title: "another snapshot is still running",
                stub: () => {
                    node.stub("flock", "exit 1");
                },
                seen: /^no snapshot of etcd: another snapshot is still running after 300 s\n$/,
            },
        ];
        cases.forEach(({ title, stub, seen }) => {
            it(title, () => {
                stub();

                const run = snapshot("scheduled");

                assert.equal(run.status, 1);
                assert.equal(run.stdout, "");
                assert.match(run.stderr, seen);
                assert.deepEqual(files(), [
                    "etcd-20261121T0800Z-scheduled.db",
                    "etcd-20261121T0800Z-scheduled.db.sha256",
                    "lock",
                ]);
            });
        });
    });

    function snapshot(...args: string[]): Run {
        return node.run({ render: () => `set -- ${args.join(" ")}\n${text}` }, {});
    }

    function keep(count: number): void {
        node.write(
            "/usr/local/lib/pulumi-kubeadm/etcd-snapshot.conf",
            [`KEEP=${count}`, "ETCDCTL_ENDPOINTS=https://127.0.0.1:2379", `ETCDCTL_CERT=${certificate}`, ""].join("\n"),
        );
    }

    function files(): string[] {
        return Object.keys(node.files())
            .filter((file) => file.startsWith(folder))
            .map((file) => file.slice(folder.length + 1))
            .sort();
    }

    function sumOf(file: string): string {
        return createHash("sha256")
            .update(readFileSync(node.path(file)))
            .digest("hex");
    }
});

/** A stub that saves a database with its hash appended, as in etcd's snapshots. */
function saves(data: string): string {
    const hash = createHash("sha256")
        .update(data)
        .digest("hex")
        .replace(/../g, String.raw`\x$&`);
    return `printf '${data}${hash}' >partial`;
}
