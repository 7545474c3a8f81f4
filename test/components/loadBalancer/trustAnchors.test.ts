import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { opensslTrustAnchors } from "../../../components/loadBalancer/trustAnchors";
import { issueKubeletCertificate } from "../../../components/pki/workerCredentials";
import type { GivenAuthority } from "../../../config/values/pki";
import { fakeNodesFolder } from "../../support/fakeNodesFolder";
import { intermediateCa, wholePki } from "../../support/givenPki";

describe("opensslTrustAnchors", () => {
    const { ca, etcdCa } = wholePki();

    it("leaves a self-signed CA as it is", () => {
        assert.equal(opensslTrustAnchors(ca.certPem), ca.certPem);
    });

    it("lets OpenSSL verify a server of each CA in a bundle, without the company's root", async () => {
        const company = intermediateCa();
        const bundle = company.certPem + ca.certPem;

        const results = [company, ca, etcdCa].map((signer) => verifies(opensslTrustAnchors(bundle), signer));

        assert.deepEqual(await Promise.all(results), [true, true, false]);
        assert.equal(await verifies(bundle, company), false);
    });
});

async function verifies(anchors: string, ca: GivenAuthority): Promise<boolean> {
    const file = join(mkdtempSync(join(fakeNodesFolder(), "anchors-")), "ca.crt");
    writeFileSync(file, anchors);
    const { certPem: input } = await issueKubeletCertificate({ seed: "a", node: "b", machine: "c" }, "10.0.0.1", ca);
    return spawnSync("openssl", ["verify", "-purpose", "sslserver", "-CAfile", file], { input }).status === 0;
}
