import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { platforms } from "../components/platforms/platforms";
import { parseConfig } from "../config";
import { argumentTypes, jsonSchema, schema, tables, tablesPlace } from "../scripts/describeKeys";
import type { Key } from "../config/key";
import { keys } from "../config/keys";
import { textsOf } from "./support/configOf";

describe("the keys of the configuration", () => {
    it("are up to date in Pulumi.yaml; else run npm run fix", () => {
        const { config } = parse(textOf("Pulumi.yaml")) as { readonly config: Record<string, unknown> };
        // `pulumi new` records the project's template in this key.
        delete config["pulumi:tags"];

        assert.deepEqual(config, schema());
    });

    it("are up to date in docs/configuration.md; else run npm run fix", () => {
        assert.equal(tablesPlace.exec(textOf("docs/configuration.md"))?.[0], tables());
    });

    it("have one anchor each; else add the key to scripts/keyTopics.ts, or rename the heading", () => {
        const names = Object.keys(keys).map((name) => name.toLowerCase());
        const anchors = textOf("docs/configuration.md")
            .toLowerCase()
            .match(/(?<=<a id=")\w+|(?<=^#+ )\w+$/gm);

        assert.deepEqual(anchors?.filter((anchor) => names.includes(anchor)).sort(), names.sort());
    });

    it("are up to date in stack.schema.json; else run npm run fix", () => {
        assert.equal(textOf("stack.schema.json"), jsonSchema());
    });

    it("are up to date in KubeadmClusterArgs; else run npm run fix", () => {
        const [, written] = /KubeadmClusterArgs \{\n(.*?)^\}/ms.exec(textOf("components/kubeadmCluster/args.ts")) ?? [];

        assert.equal(written, argumentTypes());
    });

    it("have the same defaults with and without the engine", () => {
        const defaults = Object.entries(schema()).map(([key, each]): [string, unknown] => [key, each.default]);

        assert.deepEqual(
            parseConfig(platforms, "dev", textsOf(Object.fromEntries(defaults))),
            parseConfig(platforms, "dev", {}),
        );
    });

    it("have no types in Pulumi.yaml, which would make the engine refuse an empty value or a string for a list", () => {
        assert.deepEqual(
            Object.entries(schema()).filter(([, each]) => "type" in each),
            [],
        );
    });

    it("have valid examples", () => {
        for (const [name, { example, read }] of Object.entries<Key>(keys)) {
            const { [name]: text = "" } = textsOf({ [name]: example === undefined ? "" : (parse(example) as unknown) });
            assert.doesNotThrow(() => text === "" || read(text), `the example of ${name}`);
        }
    });
});

describe("Pulumi.dev.yaml", () => {
    it("is a cluster of 3 control planes and 2 workers on this computer, with ingress and storage", () => {
        const { config } = parse(textOf("Pulumi.dev.yaml")) as { readonly config: Readonly<Record<string, unknown>> };
        const own = Object.entries(config).map(([key, value]): [string, unknown] => [
            key.replace("pulumi-kubeadm:", ""),
            value,
        ]);

        assert.deepEqual(
            parseConfig(platforms, "dev", textsOf(Object.fromEntries(own))),
            parseConfig(platforms, "dev", {
                ingress: "traefik",
                storage: "local-path",
                kubeconfigs: JSON.stringify({ app: { role: "edit", namespaces: ["default"] } }),
            }),
        );
    });
});

function textOf(file: string): string {
    return readFileSync(join(__dirname, "..", file), "utf8");
}
