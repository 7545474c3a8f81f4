import assert from "node:assert/strict";
import { fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

describe("rewrite-secrets.sh", () => {
    const gone = `echo 'Error from server (NotFound): secrets "s1" not found' >&2`;

    for (const [secrets, calls] of [
        [0, 0],
        [401, 3],
    ] as const) {
        it(`patches each of ${secrets} Secrets once`, () => {
            const { node, status } = run(secrets, "true");

            assert.equal(status, 0);
            assert.equal(node.calls().filter((call) => call.includes(" patch ")).length, calls);
            assert.equal(new Set(node.inputs().match(/"namespace": "shop", "name": "s\d+"/g)).size, secrets);
        });
    }

    it("continues if a Secret was deleted in the meantime", () => {
        assert.equal(run(2, `${gone}; exit 1`).status, 0);
    });

    it("fails with an admission webhook's error message", () => {
        const { stderr } = run(2, `${gone}; echo 'admission webhook denied' >&2; exit 1`);

        assert.match(stderr, /seen: +some Secrets could not be re-encrypted: admission webhook denied$/m);
    });
});

function run(secrets: number, patch: string) {
    const node = fakeNode();
    node.stub("kubectl", {
        "get secrets": `for ((i = 0; i < ${secrets}; i++)); do echo "shop s$i Opaque 1 2d"; done`,
        patch,
    });
    return {
        node,
        ...node.run(programScript("rewrite-secrets"), { NODE: "the cluster", KEY_VERSION: 1, KUBECONFIG_TEXT: "text" }),
    };
}
