import assert from "node:assert/strict";
import { encryptionKeys, snapshotKey } from "../../../components/pki/encryptionKeys";

describe("the Secrets encryption keys", () => {
    // openssl kdf -binary -keylen 32 -kdfopt digest:SHA256 -kdfopt key:seed -kdfopt 'info:secrets 1' HKDF | base64
    it("match the keys that existing clusters use", () => {
        assert.deepEqual(encryptionKeys("seed", 2), [
            "RljzqevxUor1TwrSdPH9hCoFeS9y+SPW142tMMy7y8A=",
            "wCdj7ckQylEBjkblJnyKI7KrNgi7bRaytLEZZgGkEv4=",
        ]);
    });
});

describe("the snapshot encryption key", () => {
    it("matches the key that existing snapshots are encrypted with", () => {
        assert.equal(snapshotKey("seed"), "b4155b0d6eb208f46660cd986e8ff792643a5415fd3772f6a38ec18bea6fad51");
    });
});
