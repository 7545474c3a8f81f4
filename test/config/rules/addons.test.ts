import assert from "node:assert/strict";
import { addonImages, orderedEntries } from "../../../config/addons";
import { configOf, problemsOf } from "../../support/configOf";

const sha256 = "ab".repeat(32);
const chart = { name: "app", url: "https://example.com/app.tgz", sha256 };

describe("the keys charts and manifests", () => {
    for (const given of [` ${sha256.toUpperCase()}\r\n`, `sha256:${sha256}`, `${sha256}  app.tgz`]) {
        it(`accept the checksum ${JSON.stringify(given)}`, () => {
            assert.deepEqual(configOf({ charts: [{ ...chart, sha256: given }] }).charts?.[0]?.source, {
                download: { path: "example.com/app.tgz", sha256 },
            });
        });
    }

    it("expand short image names", () => {
        assert.deepEqual(
            addonImages(configOf({ charts: [{ ...chart, images: "nginx:1, a/b:2, registry:5000/c:3" }] })),
            ["docker.io/library/nginx:1", "docker.io/a/b:2", "registry:5000/c:3"],
        );
    });

    it("put manifests first, unless they wait for a chart", () => {
        const config = configOf({
            charts: [chart],
            manifests: [
                { name: "late", file: "a", after: "app" },
                { name: "early", file: "b" },
            ],
        });

        assert.deepEqual(
            orderedEntries(config).map(({ name }) => name),
            ["early", "app", "late"],
        );
    });

    for (const [fields, expected] of [
        [{ name: "My App" }, /is not valid/],
        [{ name: "traefik" }, /a built-in addon/],
        [{ file: "a.tgz" }, /exactly one of/],
        [{ sha256: undefined }, /sha256 is missing/],
        [{ url: "oci://example.com/app" }, /helm pull/],
        [{ url: "https://example.com/charts" }, /not a chart archive/],
        [{ url: "https://me:hunter2@example.com/a.tgz?token=hunter2" }, /^(?!.*hunter2).*without credentials/],
        [{ after: "app" }, /cycle/],
        [{ after: "trafik" }, /not the name of a chart.*traefik/],
        [{ values: { "image.tag": "1" } }, /dotted names/],
        [{ images: "nginx" }, /with a tag/],
    ] as const) {
        it(`refuse ${JSON.stringify(fields)}`, () => {
            assert.match(problemsOf({ ingress: "traefik", charts: [{ ...chart, ...fields }] }).join(), expected);
        });
    }

    for (const addonSecrets of ["hunter2", { app: "hunter2" }, { other: { a: "hunter2" } }]) {
        it(`refuse the secrets ${JSON.stringify(addonSecrets)} without showing them`, () => {
            assert.match(problemsOf({ charts: [chart], addonSecrets }).join(), /^addonSecrets(?!.*hunter2)/);
        });
    }
});
