import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Analyzer } from "@pulumi/pulumi/provider/experimental/analyzer";
import { argumentKeys } from "../../config/keys";

const folder = join(__dirname, "..", "..", "plugin");

interface Manifest {
    readonly version: string;
    readonly dependencies: Readonly<Record<string, string>>;
    readonly devDependencies: Readonly<Record<string, string>>;
}

describe("the plugin for other languages", () => {
    const own = manifestOf("plugin");

    it("has the same version and dependencies as the component @ci", () => {
        const { version, dependencies, devDependencies } = manifestOf(".");

        assert.equal(own.version, version);
        for (const [name, its] of Object.entries(own.dependencies)) {
            assert.equal(its, dependencies[name] ?? devDependencies[name], name);
        }
        // The CLI and the policy pack need these, and the plugin has neither.
        assert.deepEqual(
            Object.keys(dependencies).filter((name) => !(name in own.dependencies)),
            ["@pulumi/policy", "commander", "diff", "execa", "p-map"],
        );
    });

    it("has a schema with all arguments and outputs", () => {
        const { components } = new Analyzer(folder, "pulumi-kubeadm", own, new Set(["KubeadmCluster"])).analyze();

        const { KubeadmCluster: cluster } = components;
        assert.deepEqual(Object.keys(cluster?.inputs ?? {}).sort(), [...argumentKeys].sort());
        assert.ok(
            ["kubeconfig", "nodes", "controlPlaneEndpoint"].every((output) => output in (cluster?.outputs ?? {})),
        );
    });
});

function manifestOf(path: string): Manifest {
    return JSON.parse(readFileSync(join(folder, "..", path, "package.json"), "utf8")) as Manifest;
}
