import assert from "node:assert/strict";
import { createPrivateKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { givenPki } from "../../../config/values/pki";
import { assertProblem } from "../../support/assertProblem";
import { problemsOf } from "../../support/configOf";
import { intermediateCa, wholePki } from "../../support/givenPki";
import { newCa } from "../../support/newCa";

function encode(key: KeyObject, type: "pkcs1" | "pkcs8" | "sec1" = "pkcs8", options = {}): string {
    return key.export({ type, format: "pem", ...options }).toString();
}

describe("the key pki", () => {
    const { certPem, keyPem, root } = intermediateCa();
    const rsa = createPrivateKey(keyPem);
    const ca = certPem + keyPem;
    const ec = wholePki().frontProxyCa;
    const secret = Buffer.alloc(32, 7).toString("base64");

    for (const [title, text] of Object.entries({
        "PKCS #8": ca,
        "PKCS #1": certPem + encode(rsa, "pkcs1"),
        CRLF: ca.replaceAll("\n", "\r\n"),
        BOMs: `\uFEFF${certPem}\uFEFF${keyPem}`,
        indentation: ca.replaceAll(/^/gm, " \t"),
        "folded lines": ca.replaceAll("\n", " "),
        "escaped line ends": ca.replaceAll("\n", "\\r\\n"),
        "text between the blocks": `Bag Attributes\n${certPem}Key Attributes: <No Attributes>\n${keyPem}`,
        "the root first": root + ca,
        "the root in the middle": certPem + root + keyPem,
        "the key first and the root last": keyPem + certPem + root,
    })) {
        it(`reads an RSA CA with ${title}`, () => {
            assert.deepEqual(givenPki({ ca: text }), { ca: { certPem, keyPem: encode(rsa, "pkcs1") } });
        });
    }

    for (const [title, key] of Object.entries({
        "SEC 1": ec.keyPem,
        "EC PARAMETERS": `-----BEGIN EC PARAMETERS-----\nBgUrgQQAIg==\n-----END EC PARAMETERS-----\n${ec.keyPem}`,
        "PKCS #8": encode(createPrivateKey(ec.keyPem)),
    })) {
        it(`reads a P-384 key with ${title}`, () => {
            assert.deepEqual(givenPki({ etcdCa: ec.certPem + key }), { etcdCa: ec });
            assert.deepEqual(givenPki({ serviceAccountKey: key }), { serviceAccountKey: ec.keyPem });
        });
    }

    it("reads keys for Secrets", () => {
        assert.deepEqual(givenPki({ encryptionKeys: [secret] }), { encryptionKeys: [secret] });
    });

    const locked = { cipher: "aes-128-cbc", passphrase: "phrase" };
    const leaf = newCa("P-256", "-addext", "keyUsage=digitalSignature");
    const only = ({ privateKey }: { privateKey: KeyObject }) => ({ serviceAccountKey: encode(privateKey) });
    const refused: [string, unknown, RegExp][] = [
        ["a string instead of a map", ca, /not a map/],
        ["a list instead of a map", [ca], /not a map/],
        ["broken JSON", JSON.stringify({ ca }).slice(0, -1), /^pki/],
        ["an unknown field", { CA: ca }, /"CA" is not known/],
        ["a map for a CA", { ca: { certPem, keyPem } }, /exactly one private key/],
        ["a path", { ca: "ca.pem" }, /not a path/],
        ["two keys", { ca: ca + ec.keyPem }, /exactly one private key/],
        ["no certificate", { ca: keyPem }, /found no -----BEGIN CERTIFICATE/],
        ["a certificate that does not match the key", { ca: root + keyPem }, /does not belong/],
        ["a missing line", { ca: certPem + keyPem.replace(/\n.*/, "") }, /cannot be parsed/],
        ["encrypted PKCS #8", { ca: certPem + encode(rsa, "pkcs8", locked) }, /passphrase/],
        ["encrypted PKCS #1", { ca: certPem + encode(rsa, "pkcs1", locked) }, /passphrase/],
        ["a certificate that cannot sign", { ca: leaf.certPem + leaf.keyPem }, /CN=kubernetes cannot sign/],
        ["two CAs with the same key", { ca, etcdCa: certPem + encode(rsa, "pkcs1") }, /two CAs have the same key/],
        ["RSA-1024", only(generateKeyPairSync("rsa", { modulusLength: 1024 })), /the key must be/],
        ["Ed25519", only(generateKeyPairSync("ed25519")), /the key must be/],
        ["a short key for Secrets", { encryptionKeys: [secret.slice(4)] }, /32-byte keys/],
        ["a key for Secrets without a list", { encryptionKeys: secret }, /expected a list/],
    ];
    for (const [title, pki, message] of refused) {
        it(`refuses ${title}, and shows no key`, () => {
            const problems = problemsOf({ pki });

            assertProblem(problems, message);
            assert.doesNotMatch(problems.join(), /[A-Za-z0-9+/]{20}/);
        });
    }
});
