import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { runOnPeer } from "../../../components/machine/peers";
import { readScript, type Value } from "../../../components/machine/script";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript, someValues } from "../../support/programScripts";
import { withFunctions } from "../../support/withFunctions";

describe("run-on-peer.sh", () => {
    let node: FakeNode;

    /** Each machine is a folder. A script runs in its own process group, as it does under `timeout`. */
    const ssh = `cd "/var/$LOGIN" 2>/dev/null || return 255
        base64 --decode <&3 | gunzip | PATH=/usr/bin:/bin /usr/bin/timeout 60 bash -s -- "\${1##* }"`;

    function run(script: string, action: "create" | "delete" = "create", more: Record<string, Value> = {}): Run {
        const values = {
            ...someValues(runOnPeer),
            NAMES: ["a", "b", "c"],
            LOGINS: ["a", "b", "c"],
            GUARD: readScript("components/machine/parts/peer-guard.sh").replaceAll("/etc/", ""),
            REMOTE_INPUT: gzipSync(script).toString("base64"),
            ...more,
        };
        const render = (all: Record<string, Value>): string =>
            runOnPeer.render(all).replace(/^main "/m, (last) => `on_machine() (${ssh})\n${last}`);
        return node.run({ render }, values, action);
    }

    beforeEach(() => {
        node = fakeNode();
        node.stub("gunzip", "exec gzip --decompress");
    });

    it("skips a dead machine and one that is no member", () => {
        node.write("/var/b/empty");
        node.write("/var/c/etcd/pki/ca.crt");

        const { status, stdout } = run('echo "$1 on $peer_name"', "delete");

        assert.deepEqual({ status, stdout }, { status: 0, stdout: "delete on c\n" });
    });

    describe("with two control planes", () => {
        beforeEach(() => {
            node.write("/var/a/kubernetes/pki/ca.crt");
            node.write("/var/b/kubernetes/pki/ca.crt");
        });

        it("does not repeat a script that fails", () => {
            const { status, stdout } = run("echo $peer_name; exit 97");

            assert.deepEqual({ status, stdout }, { status: 97, stdout: "a\n" });
        });

        it("starts again on the next machine if the first is reset meanwhile", () => {
            const { status, stdout } = run("[[ $peer_name != a ]] || { rm -r kubernetes; sleep 50; }; echo $peer_name");

            assert.deepEqual({ status, stdout }, { status: 0, stdout: "b\n" });
        });
    });

    it("fails if no machine is available, except for an optional deletion", () => {
        assert.match(run("", "delete").stderr, /FAILED[^]*available: a b c/);
        assert.equal(run("", "create", { DELETE_IS_OPTIONAL: true }).status, 97);
        assert.equal(run("", "delete", { DELETE_IS_OPTIONAL: true }).status, 0);
    });
});

describe("the lock of a pool", () => {
    const drain = programScript("drain");
    let node: FakeNode;

    /** Tries to take the lock. `lease` is the Lease's resourceVersion and holder. */
    function locks(lease: string, { peer = "a", check = "true", write = ":", age = 0 } = {}): boolean {
        node.stub("kubectl", { "get lease": `printf '${lease}'`, "--filename": write });
        node.stub("date", `exec "$TOOLS/date" --date '+${age} seconds' "$@"`);
        const main = `peer_name=${peer}; open_pool_lock; lock_if ${check} || exit 1`;
        return (
            node.run(withFunctions({ main, keep_lease: ":" }, drain), { ...someValues(drain), POOL: "gpu" }).status ===
            0
        );
    }

    beforeEach(() => {
        node = fakeNode();
    });

    it("needs no Lease on an admin machine", () => {
        assert.ok(locks("7 b", { peer: "" }));
        assert.deepEqual(node.calls("kubectl"), []);
    });

    for (const [lease, verb] of [
        ["", "create"],
        ["7 ", "replace"],
        ["7 a", "replace"],
    ] as const) {
        it(`takes the Lease "${lease}" with ${verb}, at the version that it read`, () => {
            assert.ok(locks(lease));
            assert.match(node.calls("kubectl").at(-1) ?? "", new RegExp(` ${verb} `));
            assert.match(
                node.inputs(),
                new RegExp(`pool-gpu", "resourceVersion": "${lease.slice(0, 1)}"[^]*"holderIdentity": "a"`),
            );
        });
    }

    it("leaves another machine's Lease alone until it has seen no renewal for 90 s", () => {
        assert.deepEqual([locks("7 b"), locks("7 b", { age: 30 }), locks("7 b", { age: 95 })], [false, false, true]);
    });

    it("is not held if another machine was faster", () => {
        assert.ok(!locks("7 ", { write: "echo 'Error from server (Conflict)' >&2; exit 1" }));
        assert.equal(node.calls("flock").at(-1), "flock --unlock 8");
    });

    it("releases its own Lease if the check fails", () => {
        assert.ok(!locks("", { check: "false" }));
        assert.match(node.calls("kubectl").at(-1) ?? "", /patch lease .*"test".*"a".*holderIdentity", "value": ""/);
    });
});
