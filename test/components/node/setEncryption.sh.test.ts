import assert from "node:assert/strict";
import { parse } from "yaml";
import { encryptionFile as FILE } from "../../../config/encryption";
import { type FakeNode, fakeNode, type Run } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const plain = { identity: {} };
const key = (version: number) => ({ secretbox: { keys: [{ name: `key${version}`, secret: `+secret${version}=` }] } });

describe("set-encryption.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    for (const [title, runs, expected] of [
        ["adds the first key for decryption only", [[1, 0]], [plain, key(1)]],
        [
            "encrypts with the first key once it is promoted",
            [
                [1, 0],
                [1, 1],
            ],
            [key(1), plain],
        ],
        [
            "keeps encrypting with the current key when a new key is added",
            [
                [1, 1],
                [2, 0],
            ],
            [key(1), key(2), plain],
        ],
        [
            "never goes back to an earlier key",
            [
                [2, 2],
                [2, 1],
            ],
            [key(2), key(1), plain],
        ],
    ] as const) {
        it(title, () => {
            for (const [keys, least] of runs) {
                assert.equal(run(keys, least).status, 0);
            }

            const { resources } = parse(node.read(FILE)) as { resources: unknown };
            assert.deepEqual(resources, [{ resources: ["secrets"], providers: expected }]);
            assert.equal(node.mode(FILE), "600");
        });
    }

    it("refuses to remove a key", () => {
        run(2, 1);
        const before = node.read(FILE);

        assert.match(run(1, 1).stderr, /repair: +set encryptionKeyVersion to 2/);
        assert.equal(node.read(FILE), before);
    });

    for (const version of [1, 2]) {
        it(`neither overwrites nor shows a different encryption key for version ${version}`, () => {
            run(2, 2);
            const before = node.read(FILE).replace(`secret${version}`, "secret9");
            node.write(FILE, before);

            const { status, stdout, stderr } = run(2, 2);

            assert.deepEqual([status, node.read(FILE)], [97, before]);
            assert.match(stderr, new RegExp(`a different encryption key for version ${version}`));
            assert.doesNotMatch(stdout + stderr, /secret\d/);
        });
    }

    it("succeeds only once a running API server has loaded this exact file", () => {
        node.write("/etc/kubernetes/pulumi-kubeadm/member");
        node.write("/etc/kubernetes/manifests/kube-apiserver.yaml", node.path(FILE));
        const metric = (sum: string) =>
            `echo 'apiserver_encryption_config_controller_last_config_info{hash="sha256:'${sum}'"} 1'`;

        node.stub("kubectl", metric("0123"));
        const { stdout, stderr } = run(1, 1);
        node.stub("kubectl", metric(`$(sha256sum <${node.path(FILE)} | cut -c1-64)`));

        assert.match(stderr, /seen: +the API server has not loaded the encryption keys/);
        assert.doesNotMatch(stdout + stderr, /secret1/);
        assert.equal(run(1, 1).status, 0);
    });

    function run(keys: number, LEAST_VERSION: number): Run {
        const KEYS = ["+secret1=", "+secret2="].slice(0, keys);
        return node.run(programScript("set-encryption"), { NODE: "control-plane-1", FILE, KEYS, LEAST_VERSION });
    }
});
