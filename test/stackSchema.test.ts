import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import Ajv from "ajv";
import { parse } from "yaml";
import { packageRoot } from "../base/packageRoot";
import type { Key } from "../config/key";
import { keys } from "../config/keys";

const textOf = (file: string): string => readFileSync(join(packageRoot, file), "utf8");

describe("stack.schema.json", () => {
    const validate = new Ajv().compile(JSON.parse(textOf("stack.schema.json")) as object);
    const accepts = (text: string): boolean => validate(parse(text)) === true;

    for (const file of ["Pulumi.dev", "Pulumi.staging", "Pulumi.production", "examples/cluster/Pulumi.dev"]) {
        it(`accepts ${file}.yaml, which names it`, () => {
            assert.match(textOf(`${file}.yaml`), /^# yaml-language-server: \$schema=\S*stack\.schema\.json$/m);
            assert.ok(accepts(textOf(`${file}.yaml`)), JSON.stringify(validate.errors));
        });
    }

    it("accepts every key with its example, its default, a secret, or no value", () => {
        const lines = Object.entries<Key>(keys).flatMap(([name, key]) =>
            [key.example ?? "", JSON.stringify("default" in key ? key.default : ""), "{secure: v1:abc}", "", "{}"].map(
                (value) => `pulumi-kubeadm:${name}: ${value}`,
            ),
        );

        assert.deepEqual(
            lines.filter((line) => !accepts(`config:\n  ${line}`)),
            [],
        );
    });

    const cases: [line: string, isValid: boolean][] = [
        ['workerNodes: "3"', true],
        ['hardened: "true"', true],
        ["certSANs: a.example.com,b.example.com", true],
        ['podSubnet: [10.244.0.0/16, "fd00::/56"]', true],
        ["kubeletExtraArgs: [{name: v, value: 2}]", true],
        [`workerPools: '{"gpu": {"count": 1}}'`, true],
        ["workerPools: {gpu: {count: {secure: v1:abc}}}", true],
        ["pki: {ca: {secure: v1:abc}}", true],
        ["pulumi:tags: {team: a}", true],
        ["pulumi-kubeadm:workerNode: 3", false],
        ["workerNodes: many", false],
        ["hosts: {worker-1: {ip: 10.0.0.1}}", false],
        ["platform: gcp", false],
        ["rotation: trust", false],
        ["rotation: {version: 2, phase: begin}", false],
        ["workerPools: {gpu: {size: 2}}", false],
        ["charts: [{name: a, wait: perhaps}]", false],
        ["kubelet: {maxPod: 50}", false],
        ["workerNodes: 1\npulumi-kubeadm:hardened: true", false],
    ];
    for (const [line, isValid] of cases) {
        it(`${isValid ? "accepts" : "refuses"} ${JSON.stringify(line)}`, () => {
            assert.equal(accepts(`encryptionsalt: v1:abc\nconfig:\n  ${line}`), isValid);
        });
    }
});
