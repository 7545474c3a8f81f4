import crypto from "node:crypto";
import { cpSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { mock } from "node:test";
import * as pulumi from "@pulumi/pulumi";
import { hashOf } from "../components/machine/script";
import program from "../index";
import { awsOutputs, awsResults, bastionKeyOf } from "./support/awsOutputs";
import { hostsOf } from "./support/hosts";
import { mockPulumi, type RegisteredResource, valueOf } from "./support/mockPulumi";
import { savedKeys } from "./support/savedKeys";
import { snapshot, snapshotFile } from "./support/snapshot";

/**
 * Prints every resource of one stack of each kind: type, name, and a checksum of its parent, inputs and options.
 * Compare the output before and after a code change: each line that differs is a step that runs in the next update of
 * existing clusters. Given a resource name as argument, prints that resource in full.
 */
const hosts = JSON.stringify(
    hostsOf(["load-balancer", "control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"]),
);
const pool = '{"gpu":{"count":1,"labels":{"gpu":"true"}}}';
const stacks: Readonly<Record<string, Readonly<Record<string, string>>>> = {
    local: { workerPools: pool, patches: '{"kubeletconfiguration.yaml":"maxPods: 50"}' },
    hosts: { platform: "hosts", hosts, hostsKey: bastionKeyOf("none") },
    aws: {
        platform: "aws",
        awsZones: '["eu-central-1a","eu-central-1b","eu-central-1c"]',
        awsAllowedCidrs: '["203.0.113.7/32"]',
        awsAddons: '["cloud-controller","ecr","ebs-csi"]',
        workerPools: '{"batch":{"autoscaling":{"min":1,"max":3}}}',
    },
    "external etcd": { etcd: "external", apiServerExtraArgs: '{"v":"3"}' },
};

async function main([wanted]: readonly string[]): Promise<void> {
    mock.timers.enable({ apis: ["Date"], now: new Date("2026-01-01") });
    mock.method(crypto, "randomUUID", () => "0");
    for (const [kind, config] of Object.entries(stacks)) {
        print(kind, (await resourcesOf(config)).resources, wanted);
    }
    const { facts } = await resourcesOf({});
    // The snapshot's path is part of several checksums, so it must be the same in every run.
    const folder = join(tmpdir(), "pulumi-kubeadm-resources");
    cpSync(dirname(snapshotFile(snapshot())), folder, { recursive: true });
    print("restore", (await resourcesOf({ restoreFrom: join(folder, "etcd.db") }, { facts })).resources, wanted);
    rmSync(folder, { recursive: true });
}

async function resourcesOf(
    config: Readonly<Record<string, string>>,
    outputs: Readonly<Record<string, unknown>> = {},
): Promise<{ resources: readonly RegisteredResource[]; facts: unknown }> {
    const results = awsResults({
        "command:local:run": () => ({ stdout: "", stderr: "" }),
        "pulumi:pulumi:readStackOutputs": () => ({ outputs }),
        "pulumi:pulumi:readStackResourceOutputs": () => ({ outputs: savedKeys("stack") }),
    });
    const engine = await mockPulumi({ outputs: awsOutputs, results });
    pulumi.runtime.setAllConfig(
        Object.fromEntries(Object.entries(config).map(([key, value]) => [`project:${key}`, value])),
    );
    const facts = await valueOf((await program()).facts);
    return { resources: await engine.resources(), facts };
}

function print(kind: string, resources: readonly RegisteredResource[], wanted?: string): void {
    for (const { type, name, parent, inputs, options } of resources) {
        const text = JSON.stringify({ parent, inputs, options }, null, 2);
        if (wanted === undefined) {
            // A script with an intent counts by that alone.
            const compared = text.replace(/("stdin": "# intent \w+).*/, "$1");
            console.log([kind, type, name, hashOf(compared).slice(0, 16)].join("  "));
        } else if (name === wanted) {
            console.log(`${kind}  ${type}  ${name}\n${text.replaceAll(String.raw`\n`, "\n")}`);
        }
    }
}

void main(process.argv.slice(2));
