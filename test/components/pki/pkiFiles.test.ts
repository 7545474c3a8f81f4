import assert from "node:assert/strict";
import { controlPlaneFiles, signerPatch } from "../../../components/pki/pkiFiles";

describe("controlPlaneFiles", () => {
    for (const [title, bundlePem, etcdClient, signer, etcdKey] of [
        ["one CA", "new", undefined, undefined, "key"],
        ["two CAs", "new old", undefined, "new", "key"],
        ["two CAs and external etcd", "new old", { certPem: "client", keyPem: "its key" }, "new", undefined],
    ] as const) {
        it(`has the bundles and the signer for ${title}`, () => {
            const ca = { certPem: "new", keyPem: "key", bundlePem };
            const cas = { kubernetes: ca, "front-proxy": ca, etcd: ca };
            const signerFile = /pki\/([^"]+)/.exec(Object.values(signerPatch).join())?.[1] ?? "";

            const files = controlPlaneFiles({
                cas,
                etcdClient,
                serviceAccountKey: { publicKeyPem: "", privateKeyPem: "" },
            });

            assert.deepEqual(
                ["ca.crt", "front-proxy-ca.crt", "etcd/ca.crt", signerFile, "etcd/ca.key"].map(
                    (file) => files[file]?.content,
                ),
                [bundlePem, bundlePem, bundlePem, signer, etcdKey],
            );
        });
    }
});
