import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** An RSA intermediate CA below a new root, as openssl writes them. */
export function companyCa(): { certificate: string; key: string; root: string } {
    const cwd = mkdtempSync(join(tmpdir(), "company-ca-"));
    const create = (name: string, ...flags: readonly string[]): void => {
        const files = ["-keyout", `${name}.key`, "-out", `${name}.crt`, "-subj", `/O=Example/CN=${name}`];
        execFileSync(
            "openssl",
            ["req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "3650", ...files, ...flags],
            { cwd, stdio: "pipe" },
        );
    };
    const read = (file: string): string => readFileSync(join(cwd, file), "utf8");
    try {
        create("root");
        create("intermediate", "-CA", "root.crt", "-CAkey", "root.key");
        return { certificate: read("intermediate.crt"), key: read("intermediate.key"), root: read("root.crt") };
    } finally {
        rmSync(cwd, { recursive: true });
    }
}
