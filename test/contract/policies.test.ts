import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { remote } from "@pulumi/command";
import type { PulumiFn } from "@pulumi/pulumi/automation";
import program from "../../index";
import { readPreview } from "../../cli/review/preview";
import { reviewOf } from "../../cli/review/review";
import { hostsOf } from "../support/hosts";
import { keyPair } from "../support/keyPair";
import { AwsStacks } from "./support/awsStacks";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const flags = {
    "encryption-provider-config": "/etc/kubernetes/files/encryption.yaml",
    "audit-policy-file": "/etc/kubernetes/files/audit.yaml",
    "audit-log-path": "-",
};
const controlPlaneFiles = { "encryption.yaml": "kind: EncryptionConfiguration", "audit.yaml": "kind: Policy" };

describe("the policy pack, as the real engine runs it", function () {
    this.timeout(0);

    const folder = mkdtempSync(join(tmpdir(), "policies-"));
    const pack = join(folder, "pack");

    before(function () {
        requireEngine(this);
        // Fixes the pack's clock, so that an approaching end-of-life date does not change its messages.
        const today = join(folder, "today.js");
        const now = 'new Date("2026-12-01T12:00:00Z")';
        writeFileSync(today, `require("node:test").mock.timers.enable({ apis: ["Date"], now: ${now} });\n`);
        const own = join(__dirname, "../../policy/kubeadm-policy");
        writeFileSync(pack, `#!/bin/sh\nNODE_OPTIONS=--require='${today}' exec '${own}' "$@"\n`, { mode: 0o755 });
    });

    after(() => {
        rmSync(folder, { recursive: true });
    });

    describe("on a local cluster", () => {
        let stack: StandInStack;

        before(() => {
            stack = new StandInStack();
        });

        after(() => {
            stack.remove();
        });

        it("refuses violations of mandatory rules, and only warns about advisory ones @ci", () => {
            const image = "spec: { template: { spec: { containers: [{ name: coredns, image: coredns/coredns }] } } }";
            const config = { kubernetesVersion: "1.35.9", patches: { "corednsdeployment.yaml": image } };

            const { refused, advice, happens } = said(config, { "audit-log": "advisory" });

            assert.deepEqual([...refused].sort(), [
                "image-versions: the image coredns/coredns has no version; add a version tag, such as coredns/coredns:1.2.3",
                "secrets-in-etcd: Secrets are stored unencrypted in etcd; set encryptionKeyVersion to 1. Alternatively, put an EncryptionConfiguration into " +
                    "controlPlaneFiles, and set encryption-provider-config in apiServerExtraArgs to its path",
            ]);
            assert.deepEqual([...advice].sort(), [
                "audit-log: there is no audit log; set hardened: true. Alternatively, put an audit policy into controlPlaneFiles, and set audit-policy-file and " +
                    "audit-log-path in apiServerExtraArgs",
                "deletion-protection: this cluster is not protected from deletion; set deletionProtection to true",
                "kubernetes-end-of-life: v1.35.9 reaches end of life on 2027-02-28, in 89 days; " +
                    "set kubernetesVersion to the next minor version",
            ]);
            assert.deepEqual(happens, []);
        });

        it("reports no violation for a compliant cluster", () => {
            const config = { apiServerExtraArgs: flags, controlPlaneFiles, deletionProtection: true };
            // Once the cluster exists, the preview knows all of its connections.
            stack.up(config);

            const { refused, advice, happens } = said({ ...config, workerNodes: 3 }, {});

            assert.deepEqual([...refused, ...advice], []);
            assert.deepEqual(
                happens.map(({ nodes }) => nodes),
                [["worker-3"]],
            );
        });

        function said(config: Readonly<Record<string, unknown>>, levels: Readonly<Record<string, string>>) {
            const file = join(folder, "levels.json");
            writeFileSync(file, JSON.stringify(levels));
            const rules = ["--policy-pack", pack, "--policy-pack-config", file];
            const events = ["--event-log", "/dev/stdout", "--color", "never"];
            return reviewOf("dev", readPreview(stack.preview(config, ...rules, ...events)));
        }
    });

    describe("on two KubeadmCluster components in one stack", () => {
        let stack: StandInStack;
        let config: Readonly<Record<string, unknown>>;

        before(() => {
            stack = new StandInStack();
            stack.program = join(__dirname, "support/twoClusters");
            config = {
                hosts: hostsOf(["load-balancer", "control-plane-1"]),
                hostsKey: stack.encrypt(keyPair().private),
            };
        });

        after(() => {
            stack.remove();
        });

        it("refuses the cluster without encryption before its machines exist", () => {
            assert.deepEqual(violations({}), ["audit-log plain", "secrets-in-etcd plain"]);
        });

        it("reports each violation once when the machines exist", () => {
            stack.up(config);
            // The simulation has one ownership record for both clusters, and the other cluster would refuse it.
            stack.simulate("record", undefined);

            const document = "plain-cluster-configuration";
            assert.deepEqual(violations({}), [`audit-log ${document}`, `secrets-in-etcd ${document}`]);
        });

        it("accepts the stack once both clusters are hardened", () => {
            assert.deepEqual(violations({ hardenBoth: true }), []);
        });

        /** The mandatory rules that a preview breaks, each with the name of the resource. */
        function violations(edit: Readonly<Record<string, unknown>>): string[] {
            const { status, stdout, stderr } = stack.withConfig(
                { ...config, ...edit },
                "preview",
                "--policy-pack",
                pack,
            );
            const found = [...stdout.matchAll(/\[mandatory\] +(\S+) +\(\S+ (\S+)\)/g)];
            assert.equal(status === 0, found.length === 0, stdout + stderr);
            return found.map(([, rule = "", name = ""]) => `${rule} ${name}`).sort();
        }
    });

    describe("on AWS", () => {
        let stacks: AwsStacks;

        before(() => {
            stacks = new AwsStacks(["aws", "command"]);
        });

        after(() => {
            stacks.remove();
        });

        const allFlags = {
            apiServerExtraArgs: JSON.stringify(flags),
            controlPlaneFiles: JSON.stringify(controlPlaneFiles),
        };

        it("refuses machines in one zone, and SSH from anywhere", async () => {
            const one = { awsZones: '["eu-central-1a"]', controlPlaneNodes: "1", awsAllowedCidrs: '["0.0.0.0/0"]' };

            assert.deepEqual(await broken("one", program, { ...allFlags, ...one }), ["one-zone", "open-to-the-world"]);
        });

        it("accepts machines in three zones, and SSH from a restricted CIDR", async () => {
            assert.deepEqual(await broken("three", program, allFlags), []);
        });

        const login = { host: "192.0.2.1", user: "admin" };
        const connections = [
            { title: "refuses a connection without a host key", connection: login, expected: ["host-keys"] },
            {
                title: "accepts a connection with a host key",
                connection: { ...login, hostKey: "ssh-ed25519 AAAA" },
                expected: [],
            },
        ];
        connections.forEach(({ title, connection, expected }, index) => {
            it(title, async () => {
                const command: PulumiFn = async () => {
                    new remote.Command("step", { connection, create: "true" });
                    return Promise.resolve({});
                };

                assert.deepEqual(await broken(`connection-${index}`, command, {}), expected);
            });
        });

        /** The mandatory rules that fail a preview. */
        async function broken(
            name: string,
            run: PulumiFn,
            config: Readonly<Record<string, string>>,
        ): Promise<string[]> {
            const stack = await stacks.make(name, "staging", run);
            for (const [key, value] of Object.entries(config)) {
                await stack.setConfig(key, { value });
            }
            const text = await stack.preview({ color: "never", policyPacks: [pack] }).then(
                () => "",
                (error: unknown) => String(error),
            );
            const found = [...text.matchAll(/\[mandatory\] +(\S+)/g)].map(([, rule = ""]) => rule);
            assert.ok(text === "" || found.length > 0, text);
            return [...new Set(found)].sort();
        }
    });
});
