import assert from "node:assert/strict";
import { caCertificate } from "../../support/caCertificate";
import { configOf, problemsOf } from "../../support/configOf";

const pem = `${caCertificate.trim()}\n`;

describe("registryCas", () => {
    for (const [title, text, expected] of [
        ["with a BOM and CRLF", `\uFEFF${pem.replaceAll("\n", "\r\n")}`, pem],
        ["that YAML has folded into one line", pem.replaceAll("\n", " "), pem],
        ["that was copied from JSON", pem.replaceAll("\n", "\\n"), pem],
        ["with two certificates and text between them", `subject=one\n${pem}'''two\n${pem}`, pem + pem],
    ] as const) {
        it(`accepts PEM text ${title}`, () => {
            assert.deepEqual(configOf({ registryCas: { "Harbor.example.com:5000": text } }).registryCas, {
                "harbor.example.com:5000": expected,
            });
        });
    }

    for (const [title, registryCas, expected] of [
        ["a path", { "harbor.example.com": "/etc/ca.crt" }, /^registryCas: harbor.example.com: found no -----BEGIN/],
        [
            "a truncated certificate",
            { "harbor.example.com": pem + pem.slice(0, 200) },
            /certificate 2 cannot be parsed/,
        ],
        ["a host with a path", { "harbor.example.com/team": pem }, /"harbor.example.com\/team" is not a host/],
    ] as const) {
        it(`refuses ${title}`, () => {
            assert.match(problemsOf({ registryCas }).join("\n"), expected);
        });
    }
});
