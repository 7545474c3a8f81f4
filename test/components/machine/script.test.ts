import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import fc from "fast-check";
import { gzip, quote, Script, unpack, type Value } from "../../../components/machine/script";
import { optionalParts, scriptFiles, scriptNames, scriptPath, someValues } from "../../support/programScripts";

describe("quote", () => {
    it("passes text to bash byte for byte", () => {
        const text = fc.string({ unit: "binary" }).map((each) => each.replaceAll("\0", ""));
        const texts = fc.array(text, { minLength: 60, maxLength: 60 });

        fc.assert(
            fc.property(texts, (written) => {
                assert.deepEqual(readByBash(written.map(quote).join(" ")), written);
            }),
            { numRuns: 6 },
        );
    });

    it("prevents shell expansion", () => {
        const written = ["it's", '"', "$(touch /tmp/x)", "`id`", String.raw`\n\'`, "a\nb", "; rm -rf /", "", "*", "ü"];

        assert.deepEqual(readByBash(written.map(quote).join(" ")), written);
    });

    it("refuses a NUL character", () => {
        assert.throws(() => quote("a\0b"), {
            message: "a value for a script contains a NUL character, which bash cannot hold",
        });
    });
});

describe("Script", () => {
    const script = new Script("components/loadBalancer/install-haproxy.sh");
    const values = { NODE: "lb", HAPROXY_CONFIG: "frontend", CA_CERTIFICATE: "PEM", CA_FILE: "/ca.crt" };

    it("is named after its file", () => {
        assert.equal(script.name, "install-haproxy");
    });

    it("lists all missing values, including the prelude's", () => {
        assert.throws(
            () => {
                script.check(["CA_FILE"]);
            },
            { message: "install-haproxy.sh needs a value for NODE, HAPROXY_CONFIG, CA_CERTIFICATE" },
        );
    });

    it("lists all undeclared values", () => {
        assert.throws(
            () => {
                script.check([...Object.keys(values), "PORT", "COLOR"]);
            },
            { message: "install-haproxy.sh does not declare PORT, COLOR" },
        );
    });

    it("needs the values of its parts", () => {
        assert.throws(
            () => {
                new Script("components/cluster/install-kubectl.sh", "download.sh").check(["NODE"]);
            },
            { message: "install-kubectl.sh needs a value for MIRROR, MIRROR_STAYS, DOWNLOADS" },
        );
    });

    it("is rendered as variable assignments followed by the script", () => {
        const [node, config, ...rest] = script.render(values).split("\n");

        assert.equal(node, "NODE='lb'");
        assert.equal(config, "HAPROXY_CONFIG='frontend'");
        assert.ok(rest.join("\n").endsWith('main "$@" </dev/null\n'));
    });

    it("is packed deterministically, and restored by the unpack command", () => {
        const unpacked = spawnSync("bash", ["-c", unpack], { input: script.pack(values), encoding: "utf8" });

        assert.equal(unpacked.stdout, script.render(values));
        assert.equal(
            Buffer.from(gzip("the same text\n")).toString("base64"),
            "H4sIAAAAAAACAyvJSFUoTsxNVShJrSjhAgA9jYFyDgAAAA==",
        );
    });

    it("is rendered without comments, except those inside values", () => {
        const values = { NODE: "one", MANIFEST: "# a comment\nkind: List", KUBECONFIG_TEXT: "c" };

        const text = new Script("components/addons/apply-addon.sh", "kubectl.sh").render(values);

        assert.deepEqual(text.match(/^ *#.*$/gm), null);
        assert.match(text, /^MANIFEST='# a comment\nkind: List'$/m);
        assert.equal(spawnSync("bash", ["-n"], { input: text }).status, 0);
    });

    it("fails to render if a value is missing", () => {
        assert.throws(() => script.render({ NODE: "lb" }), /^Error: install-haproxy\.sh needs a value for/);
    });

    it("renders numbers and booleans as strings, and lists as bash arrays", () => {
        const assignments = assignmentsOf({ IDENTITY: 3, ADDRESS: true, LABELS: ["a=it's", "b="], TAINTS: [] });

        assert.deepEqual(assignments, [
            "IDENTITY='3'",
            "ADDRESS='true'",
            String.raw`LABELS=('a=it'\''s' 'b=')`,
            "TAINTS=()",
        ]);
    });
});

describe("the scripts of the program", () => {
    scriptFiles().forEach(([file = "", ...parts]) => {
        it(`${file} is valid bash when rendered with its parts and values`, () => {
            const script = new Script(scriptPath(file), ...parts);

            const check = spawnSync("bash", ["-n"], { input: script.render(someValues(script)), encoding: "utf8" });

            assert.equal(check.stderr, "");
            assert.equal(check.status, 0);
        });
    });

    it("leave no script file unused", () => {
        const used = new Set([
            "prelude.sh",
            "http-proxy.sh",
            "clip-errors.sh",
            "peer-guard.sh",
            "describe-server.sh",
            "etcd-snapshot.sh",
            "refuse-if-replaced.sh",
            ...Object.values(optionalParts).flat(),
            ...scriptFiles().flat(),
        ]);

        assert.deepEqual([...used].sort(), scriptNames().sort());
    });
});

function readByBash(words: string): string[] {
    const read = spawnSync("bash", ["-s"], { input: `printf '%s\\0' ${words}`, encoding: "utf8" });
    return words === "" ? [] : read.stdout.split("\0").slice(0, -1);
}

function assignmentsOf(values: Readonly<Record<string, Value>>): string[] {
    const script = new Script("components/node/membership.sh", "kubectl.sh", "evict.sh");
    const rendered = script.render({ ...someValues(script), ...values }).split("\n");
    return Object.keys(values).flatMap((name) => rendered.filter((line) => line.startsWith(`${name}=`)).slice(0, 1));
}
