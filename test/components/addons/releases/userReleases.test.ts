import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { userReleases } from "../../../../components/addons/releases/userReleases";
import { configOf } from "../../../support/configOf";

const text = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  text: |\n    café\n";
const object = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "a" }, data: { text: "café\n" } };

describe("userReleases", () => {
    for (const [form, content] of Object.entries({
        "a BOM and CRLF": `\ufeff${text.replaceAll("\n", "\r\n")}`,
        CR: text.replaceAll("\n", "\r"),
        "UTF-16LE": Buffer.from(`\ufeff${text}`, "utf16le"),
        "UTF-16BE": Buffer.from(`\ufeff${text}`, "utf16le").swap16(),
        "empty documents": `---\n# Source: a\n---\n${text}---\n`,
        "a JSON List and tabs": JSON.stringify({ kind: "List", items: [object] }, undefined, "\t"),
    })) {
        it(`reads a file with ${form}`, () => {
            assert.deepEqual(read(content), [object]);
        });
    }

    for (const [title, content, expected] of [
        ["Latin-1", Buffer.from(text, "latin1"), /not UTF-8 text/],
        ["an empty file", "", /has no objects/],
        ["a duplicate", `${text}---\n${text}`, /ConfigMap a twice/],
        ["a code fence", "```yaml\n" + text + "```", /Markdown code fence/],
        ["a web page", "<html></html>", /document 1 is not a Kubernetes object/],
    ] as const) {
        it(`refuses ${title}`, () => {
            assert.throws(() => read(content), expected);
        });
    }

    it("reports all unusable chart files at once", () => {
        const charts = [join(__dirname, "missing.tgz"), __dirname, __filename].map((file, index) => ({
            name: `a${index}`,
            file,
        }));

        assert.throws(() => userReleases(configOf({ charts })), /does not exist.*is not a file.*not a chart archive/s);
    });
});

function read(content: string | Buffer): unknown[] {
    const folder = mkdtempSync(join(tmpdir(), "manifest-"));
    try {
        const file = join(folder, "my app.yaml");
        writeFileSync(file, content);
        return userReleases(configOf({ manifests: [{ name: "a", file }] })).flatMap((release) =>
            release.kind === "manifests" ? release.objects : [],
        );
    } finally {
        rmSync(folder, { recursive: true });
    }
}
