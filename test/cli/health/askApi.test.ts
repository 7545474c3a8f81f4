import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync } from "node:fs";
import { createServer } from "node:https";
import type { AddressInfo } from "node:net";
import { join } from "node:path";
import { callApi } from "../../../cli/health/askApi";
import { fakeNodesFolder } from "../../support/fakeNodesFolder";

describe("callApi", () => {
    it("trusts an intermediate CA without its root, but no other CA of that root", async () => {
        const cwd = mkdtempSync(join(fakeNodesFolder(), "chain-"));
        const issue = (name: string, issuer?: string): { cert: Buffer; key: Buffer } => {
            const request = `req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1 -keyout ${name}.key -out ${name}.crt`;
            const signer = issuer === undefined ? [] : ["-CA", `${issuer}.crt`, "-CAkey", `${issuer}.key`];
            execFileSync("openssl", [...request.split(" "), ...signer], { cwd, stdio: "pipe" });
            return { cert: readFileSync(join(cwd, `${name}.crt`)), key: readFileSync(join(cwd, `${name}.key`)) };
        };
        issue("root");
        const [own, other, leaf] = [issue("own", "root"), issue("other", "root"), issue("leaf", "own")];
        const api = createServer(leaf, (_, response) => response.end("ok")).listen(0, "127.0.0.1");
        await once(api, "listening");
        const server = `https://127.0.0.1:${(api.address() as AddressInfo).port}`;
        try {
            assert.equal(await callApi({ server, ca: own.cert, ...leaf }, "/"), "ok");
            await assert.rejects(callApi({ server, ca: other.cert, ...leaf }, "/"), /certificate/);
        } finally {
            api.close();
        }
    });
});
