import assert from "node:assert/strict";
import { createPrivateKey, X509Certificate } from "node:crypto";
import { mock } from "node:test";
import fc from "fast-check";
import { bootstrapToken, issueKubeletCertificate } from "../../../components/pki/workerCredentials";
import { intermediateCa } from "../../support/givenPki";
import { newCa } from "../../support/newCa";

const worker = { seed: "seed", node: "worker-1", machine: "container" };
const others = Object.keys(worker).map((key) => ({ ...worker, [key]: "other" }));

describe("bootstrapToken", () => {
    it("has the 22 characters that kubeadm requires: 6 for the ID and 16 for the secret", () => {
        fc.assert(fc.property(fc.string(), (machine) => /^[a-z0-9]{22}$/.test(bootstrapToken({ ...worker, machine }))));
    });

    it("is the same in every release, because it is an input of existing resources", () => {
        assert.equal(bootstrapToken(worker), "hqi7pwehmygodlp49o9827");
    });

    it("has a different ID for each cluster, node and machine", () => {
        assert.equal(new Set([worker, ...others].map((each) => bootstrapToken(each).slice(0, 6))).size, 4);
    });
});

describe("issueKubeletCertificate", () => {
    let ca: ReturnType<typeof newCa>;
    const issue = async (identity = worker) => {
        const { certPem, keyPem } = await issueKubeletCertificate(identity, "10.0.0.7", ca);
        return { certificate: new X509Certificate(certPem), keyPem };
    };

    before(() => {
        ca = newCa();
    });

    afterEach(() => {
        mock.restoreAll();
    });

    it("signs the worker's key with the CA", async () => {
        const { certificate, keyPem } = await issue();

        const issuer = new X509Certificate(ca.certPem);
        assert.ok(certificate.checkIssued(issuer));
        assert.ok(certificate.verify(issuer.publicKey));
        assert.ok(certificate.checkPrivateKey(createPrivateKey(keyPem)));
    });

    for (const algorithm of ["RSA", "P-384", "P-521"]) {
        it(`signs with a CA whose key is ${algorithm}`, async () => {
            const given = algorithm === "RSA" ? intermediateCa() : newCa(algorithm);

            const { certPem } = await issueKubeletCertificate(worker, "10.0.0.7", given);

            const [certificate, issuer] = [new X509Certificate(certPem), new X509Certificate(given.certPem)];
            assert.ok(certificate.checkIssued(issuer) && certificate.verify(issuer.publicKey));
        });
    }

    it("allows only server authentication, for the node's name and address", async () => {
        const { certificate } = await issue();

        assert.equal(certificate.subject, "CN=worker-1");
        assert.equal(certificate.subjectAltName, "DNS:worker-1, IP Address:10.0.0.7, IP Address:127.0.0.1");
        assert.deepEqual([certificate.keyUsage, certificate.ca], [["1.3.6.1.5.5.7.3.1"], false]);
    });

    it("is valid for a year, and backdated to allow for clock skew", async () => {
        mock.method(Date, "now", () => Date.parse("2026-11-21T08:00:00Z"));

        const { validFrom, validTo } = (await issue()).certificate;

        assert.deepEqual([validFrom, validTo], ["Nov 21 07:55:00 2026 GMT", "Nov 21 08:00:00 2027 GMT"]);
    });

    it("keeps the key in a renewal, and shares it with no other machine", async () => {
        const [first, renewed] = [await issue(), await issue()];
        const ofOthers = await Promise.all(others.map((each) => issue(each)));

        assert.equal(renewed.keyPem, first.keyPem);
        assert.notEqual(renewed.certificate.serialNumber, first.certificate.serialNumber);
        assert.equal(new Set([first, ...ofOthers].map(({ keyPem }) => keyPem)).size, 4);
    });
});
