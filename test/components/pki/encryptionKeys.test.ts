import assert from "node:assert/strict";
import { encryptionKeys } from "../../../components/pki/encryptionKeys";

describe("the keys for Secrets", () => {
    // openssl kdf -binary -keylen 32 -kdfopt digest:SHA256 -kdfopt key:seed -kdfopt 'info:secrets 1' HKDF | base64
    it("are those that running clusters have", () => {
        assert.deepEqual(encryptionKeys("seed", 2), [
            "RljzqevxUor1TwrSdPH9hCoFeS9y+SPW142tMMy7y8A=",
            "wCdj7ckQylEBjkblJnyKI7KrNgi7bRaytLEZZgGkEv4=",
        ]);
    });
});
