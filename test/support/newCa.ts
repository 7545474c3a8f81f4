import { execFileSync } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { mkdtempSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fakeNodesFolder } from "./fakeNodesFolder";

/** A CA that can sign, with its key in the format of the tls provider. `flags` are for `openssl req`. */
export function newCa(namedCurve = "P-256", ...flags: readonly string[]): { certPem: string; keyPem: string } {
    const { privateKey } = generateKeyPairSync("ec", { namedCurve });
    const keyPem = privateKey.export({ type: "sec1", format: "pem" }).toString();
    const file = join(mkdtempSync(join(fakeNodesFolder(), "ca-")), "key");
    writeFileSync(file, keyPem);
    const request = ["req", "-x509", "-new", "-key", file, "-subj", "/CN=kubernetes", ...flags];
    return { keyPem, certPem: execFileSync("openssl", request, { encoding: "utf8" }) };
}
