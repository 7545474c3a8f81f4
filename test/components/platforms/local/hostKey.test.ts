import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { deriveHostKey } from "../../../../components/platforms/local/hostKey";
import { fakeNode } from "../../../support/fakeNode";

describe("deriveHostKey", () => {
    const { privateKeyOpenssh, publicKeyOpenssh } = deriveHostKey("secret", "worker-1");

    it("is the same in every release, because running machines have these keys", () => {
        assert.equal(
            publicKeyOpenssh,
            "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJGNMmooQdXrQGY7fLyV8cNL3qJMtuEog39u36+qdUyZ",
        );
    });

    it("returns a private key that OpenSSH can read and sign with", () => {
        const node = fakeNode();
        const keygen = (args: string, input = ""): string =>
            execFileSync("ssh-keygen", args.split(" "), {
                cwd: node.path("/"),
                input,
                encoding: "utf8",
                stdio: "pipe",
            });
        node.write("/key", privateKeyOpenssh, 0o600);

        node.write("/signature", keygen("-Y sign -n test -f key", "text"));

        assert.equal(keygen("-y -f key").trim(), publicKeyOpenssh);
        assert.match(keygen("-Y check-novalidate -n test -s signature", "text"), /^Good "test" signature/);
    });

    it("differs by cluster and by machine", () => {
        assert.notEqual(deriveHostKey("other", "worker-1").publicKeyOpenssh, publicKeyOpenssh);
        assert.notEqual(deriveHostKey("secret", "worker-2").publicKeyOpenssh, publicKeyOpenssh);
    });
});
