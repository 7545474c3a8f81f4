import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { defaultSource, type GenerationSource } from "../../../components/pki/versions";
import { intermediateCa, wholePki } from "../../support/givenPki";
import { mockPki } from "../../support/mockPki";
import { valueOf } from "../../support/mockPulumi";

describe("a generation of keys", () => {
    const generate = (source: GenerationSource) => mockPki({ plan: { sources: new Map([[1, source]]) } });

    for (const [algorithm, expected] of [
        ["RSA-3072", { algorithm: "RSA", rsaBits: 3072 }],
        ["ECDSA-P384", { algorithm: "ECDSA", ecdsaCurve: "P384" }],
    ] as const) {
        it(`saves the algorithm ${algorithm} before it generates keys`, async () => {
            const { engine } = await generate({ algorithm, given: {} });

            const { urn } = await engine.resource("dev-pki-source");
            for (const key of ["kubernetes", "front-proxy", "etcd", "service-account"]) {
                const { inputs, options } = await engine.resource(`dev-pki-${key}-key`);
                assert.deepEqual([inputs, options.dependsOn], [expected, [urn]]);
            }
        });
    }

    it("stores user-supplied RSA and P-384 CAs as secrets, and generates only the rest", async () => {
        const given = { ca: intermediateCa(), frontProxyCa: wholePki().frontProxyCa };

        const { pki, engine, state } = await generate({ ...defaultSource, given });

        const files = await valueOf(pki.controlPlaneFiles);
        assert.deepEqual(
            ["ca.crt", "ca.key", "front-proxy-ca.key", "etcd/ca.key"].map((file) => files[file]?.content),
            [given.ca.certPem, given.ca.keyPem, given.frontProxyCa.keyPem, "private dev-pki-etcd-key"],
        );
        assert.doesNotMatch(Object.keys(state).join(), /pki-(kubernetes|front-proxy)/);
        assert.ok((await engine.resource("dev-pki-source")).isSecret("input"));
        const { keyPem, bundlePem } = pki.ca("kubernetes");
        assert.deepEqual(await Promise.all([keyPem, bundlePem].map(pulumi.isSecret)), [true, false]);
    });
});
