import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { encryptionKeys, snapshotKey } from "../../../components/pki/encryptionKeys";
import { Pki } from "../../../components/pki/pki";
import { defaultSource } from "../../../components/pki/versions";
import { caCertificate, caCertificateHash } from "../../support/caCertificate";
import { mockPki } from "../../support/mockPki";
import { type MockPulumi, mockPulumi, valueOf } from "../../support/mockPulumi";
import { recordOf } from "../../support/rotations";
import { tlsOutputs } from "../../support/tlsOutputs";

describe("Pki", () => {
    let engine: MockPulumi;
    let pki: Pki;

    beforeEach(async () => {
        engine = await mockPulumi({ outputs: tlsOutputs });
        pki = new Pki("pki", { etcd: "stacked", renewBeforeDays: 90 });
    });

    it("creates three CAs, the service account key, and certificates for the user and for the program's steps", async () => {
        const resources = await engine.resources();

        assert.deepEqual(
            resources.map(({ type, name }) => [type, name]),
            [
                ["kubeadm:index:Pki", "pki"],
                ["tls:index/locallySignedCert:LocallySignedCert", "pki-admin"],
                ["tls:index/privateKey:PrivateKey", "pki-admin-key"],
                ["tls:index/certRequest:CertRequest", "pki-admin-request"],
                ["random:index/randomPassword:RandomPassword", "pki-encryption-seed"],
                ["tls:index/selfSignedCert:SelfSignedCert", "pki-etcd"],
                ["tls:index/privateKey:PrivateKey", "pki-etcd-key"],
                ["tls:index/selfSignedCert:SelfSignedCert", "pki-front-proxy"],
                ["tls:index/privateKey:PrivateKey", "pki-front-proxy-key"],
                ["tls:index/selfSignedCert:SelfSignedCert", "pki-kubernetes"],
                ["tls:index/privateKey:PrivateKey", "pki-kubernetes-key"],
                ["tls:index/privateKey:PrivateKey", "pki-service-account-key"],
                ["tls:index/locallySignedCert:LocallySignedCert", "pki-steps"],
                ["tls:index/privateKey:PrivateKey", "pki-steps-key"],
                ["tls:index/certRequest:CertRequest", "pki-steps-request"],
            ],
        );
        const parents = resources.filter(({ name }) => name !== "pki").map(({ parent }) => parent);
        assert.deepEqual(new Set(parents), new Set(["urn:pulumi:stack::project::kubeadm:index:Pki::pki"]));
    });

    it("uses ECDSA keys only", async () => {
        const keys = (await engine.resources()).filter(({ type }) => type === "tls:index/privateKey:PrivateKey");

        assert.deepEqual(
            keys.map(({ inputs }) => inputs),
            Array<unknown>(6).fill({ algorithm: "ECDSA", ecdsaCurve: "P256" }),
        );
    });

    it("creates CAs that are valid for ten years, each with its own key", async () => {
        const ca = await engine.resource("pki-front-proxy");

        assert.deepEqual(ca.inputs, {
            privateKeyPem: "private pki-front-proxy-key",
            subject: { commonName: "front-proxy-ca" },
            isCaCertificate: true,
            allowedUses: ["cert_signing", "crl_signing", "digital_signature"],
            setSubjectKeyId: true,
            validityPeriodHours: 87600,
        });
    });

    it("names the CAs as kubeadm does", async () => {
        const cas = (await engine.resources()).filter(({ type }) => type === "tls:index/selfSignedCert:SelfSignedCert");

        assert.deepEqual(
            cas.map(({ inputs }) => inputs.subject),
            [{ commonName: "etcd-ca" }, { commonName: "front-proxy-ca" }, { commonName: "kubernetes" }],
        );
    });

    it("signs a client certificate for the user that is valid for a year", async () => {
        const request = await engine.resource("pki-admin-request");
        const certificate = await engine.resource("pki-admin");

        assert.deepEqual(request.inputs, {
            privateKeyPem: "private pki-admin-key",
            subject: { commonName: "kubernetes-admin", organization: "kubeadm:cluster-admins" },
        });
        assert.deepEqual(certificate.inputs, {
            certRequestPem: "request pki-admin-request",
            caCertPem: caCertificate,
            caPrivateKeyPem: "private pki-kubernetes-key",
            allowedUses: ["digital_signature", "client_auth"],
            validityPeriodHours: 8760,
            earlyRenewalHours: 720,
        });
        assert.equal(certificate.isSecret("caPrivateKeyPem"), true);
        assert.equal(request.isSecret("privateKeyPem"), true);
    });

    it("signs a client certificate for the program's steps that is valid as long as the CA", async () => {
        const { inputs } = await engine.resource("pki-steps");

        assert.deepEqual([inputs.validityPeriodHours, inputs.earlyRenewalHours], [87600, 0]);
    });

    it("computes the hash of the cluster's CA", async () => {
        assert.equal(await valueOf(pki.caCertHash), caCertificateHash);
        assert.equal(await pulumi.isSecret(pki.caCertHash), false);
    });

    it("gives a control plane the CAs and the service account key, and nothing else", async () => {
        assert.deepEqual(await valueOf(pki.controlPlaneFiles), {
            "ca.crt": { content: caCertificate, mode: "0644" },
            "ca.key": { content: "private pki-kubernetes-key", mode: "0600" },
            "front-proxy-ca.crt": { content: caCertificate, mode: "0644" },
            "front-proxy-ca.key": { content: "private pki-front-proxy-key", mode: "0600" },
            "etcd/ca.crt": { content: caCertificate, mode: "0644" },
            "etcd/ca.key": { content: "private pki-etcd-key", mode: "0600" },
            "sa.pub": { content: "public pki-service-account-key", mode: "0644" },
            "sa.key": { content: "private pki-service-account-key", mode: "0600" },
        });
    });

    it("marks private keys as secret, but not certificates", async () => {
        const secret = [pki.ca("etcd").keyPem, pki.admin.keyPem, pki.serviceAccountKey.privateKeyPem];
        const plain = [pki.ca("etcd").certPem, pki.admin.certPem, pki.serviceAccountKey.publicKeyPem];

        assert.deepEqual(await Promise.all(secret.map(pulumi.isSecret)), [true, true, true]);
        assert.deepEqual(await Promise.all(plain.map(pulumi.isSecret)), [false, false, false]);
        assert.equal(await pulumi.isSecret(pki.controlPlaneFiles), true);
    });

    it("gives a control plane the etcd client certificate, but not the etcd CA key, if etcd is external", async () => {
        const external = new Pki("external", { etcd: "external", renewBeforeDays: 90 });

        const files = await valueOf(external.controlPlaneFiles);

        assert.deepEqual(
            Object.keys(files).filter((file) => file.includes("etcd")),
            ["etcd/ca.crt", "apiserver-etcd-client.crt", "apiserver-etcd-client.key"],
        );
        const { inputs } = await engine.resource("external-etcd-client");
        assert.deepEqual(inputs.allowedUses, ["digital_signature", "client_auth"]);
        assert.equal(inputs.caPrivateKeyPem, "private external-etcd-key");
        assert.equal(inputs.earlyRenewalHours, 2160);
    });

    it("registers the same resources in a preview", async () => {
        const namesIn = async (run: MockPulumi) => (await run.resources()).map(({ name }) => name).sort();
        const inUpdate = await namesIn(engine);
        const preview = await mockPulumi({ preview: true });
        new Pki("pki", { etcd: "stacked", renewBeforeDays: 90 });

        assert.equal(inUpdate.length, 15);
        assert.deepEqual(await namesIn(preview), inUpdate);
    });
});

describe("Pki in a rotation", () => {
    for (const [from, to, trusted, finished] of [
        ["1 finish", "2 trust", ["", "-v2"], ""],
        ["2 trust", "2 sign", ["-v2", ""], ""],
        ["2 sign", "2 finish", ["-v2"], "-v2"],
        ["2 trust", "1 finish", [""], ""],
    ] as const) {
        it(`uses the keys of phase ${to} after ${from}, and keeps the encryption keys of older data`, async () => {
            const record = { ...recordOf(from, to, ["old"]), snapshotKeys: ["older"] };
            const [signing] = trusted;
            const seed = `dev-pki-encryption-seed${finished}`;
            const keys = ["old", encryptionKeys(seed, 2)[1]];

            const { pki, engine } = await mockPki({ plan: { sources: new Map(), record }, encryptionKeyVersion: 2 });

            const files = await valueOf(pki.controlPlaneFiles);
            const admin = await engine.resource(`dev-pki-admin${signing}`);
            const saved = await engine.resource("dev-pki-rotation");
            assert.equal(files["ca.crt"]?.content, caCertificate.repeat(trusted.length));
            assert.equal(
                files["sa.pub"]?.content,
                trusted.map((each) => `public dev-pki-service-account-key${each}`).join(""),
            );
            assert.equal(files["sa.key"]?.content, `private dev-pki-service-account-key${signing}`);
            assert.equal(admin.inputs.caPrivateKeyPem, `private dev-pki-kubernetes-key${signing}`);
            assert.equal(await valueOf(pki.workerSeed), `dev-pki-encryption-seed${signing}`);
            assert.deepEqual(await valueOf(pki.encryptionKeys), keys);
            assert.deepEqual(JSON.parse(String(saved.inputs.input)), {
                ...record,
                encryptionKeys: keys,
                snapshotKeys: ["older", snapshotKey(seed)],
            });
            assert.ok(saved.isSecret("input"));
        });
    }

    it("keeps the versions of user-supplied Secrets encryption keys", async () => {
        const sources = new Map([[1, { ...defaultSource, given: { encryptionKeys: ["given"] } }]]);
        const derived = encryptionKeys("dev-pki-encryption-seed", 2)[1];

        for (const record of [undefined, recordOf("1 finish", "2 trust", ["given"])]) {
            const { pki } = await mockPki({ plan: { sources, record }, encryptionKeyVersion: 2 });

            assert.deepEqual(await valueOf(pki.encryptionKeys), ["given", derived]);
        }
    });
});
