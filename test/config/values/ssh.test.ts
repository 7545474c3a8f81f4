import assert from "node:assert/strict";
import { hostKeyOf, hostKeyProblem, privateKey, userProblem } from "../../../config/values/ssh";
import { hostKeys } from "../../support/hosts";

const [ed25519 = ""] = hostKeys;
const ecdsa = `ecdsa-sha2-nistp256 AAAAE2VjZHNhLXNoYTItbmlzdHAyNTYAAAAIbmlzdHAyNTYAAABBB${"a".repeat(87)}=`;

describe("a host key", () => {
    it("may be ed25519, or ecdsa as in FIPS mode", () => {
        assert.equal(hostKeyProblem(ecdsa, "the machine"), undefined);
        assert.equal(hostKeyProblem(ed25519, "the machine"), undefined);
    });

    it("of another type is refused, with the paths of supported keys", () => {
        assert.equal(
            hostKeyProblem("ssh-rsa AAAAB3", "the machine"),
            '"ssh-rsa AAAAB3" is neither an ed25519 nor an ecdsa host key; copy the key from the machine\'s ' +
                "/etc/ssh/ssh_host_ed25519_key.pub, or in FIPS mode from ssh_host_ecdsa_key.pub",
        );
    });

    it("is extracted from a .pub file or ssh-keyscan output", () => {
        assert.equal(hostKeyOf(`${ed25519} root@worker-1\n`), ed25519);
        assert.equal(hostKeyOf(`10.0.0.21 ${ed25519}`), ed25519);
    });
});

describe("a private key", () => {
    it("is normalized to LF line endings without a BOM", () => {
        assert.equal(
            privateKey("\uFEFF-----BEGIN KEY-----\r\nAAAA\r\n-----END KEY-----\r\n"),
            "-----BEGIN KEY-----\nAAAA\n-----END KEY-----\n",
        );
    });
});

describe("user names", () => {
    it("may come from useradd or a directory service", () => {
        const names = ["jane.doe", "Admin", "10042", "jane@ad.example.com", "sa_123456789012345678901_example_com"];

        assert.deepEqual(
            names.filter((name) => userProblem(name) !== undefined),
            [],
        );
    });

    it("must not look like an option or shell syntax", () => {
        const names = ["", "-v", "a b", "a;b", "a$b", "a%h", "a:b"];

        assert.deepEqual(
            names.filter((name) => userProblem(name) === undefined),
            [],
        );
    });

    it("cannot have a domain inside an ssh:// URL", () => {
        assert.equal(userProblem("a@b", 2222), '"a@b" contains @, which is supported only with port 22');
    });
});
