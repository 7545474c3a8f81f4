import assert from "node:assert/strict";
import { stringify } from "yaml";
import { asLines, documentType } from "../../base/sharedDocuments";
import { kubernetesMinors } from "../../base/kubernetes";
import { endOfLife } from "../../policy/endOfLife";
import type { Resource } from "../../policy/resource";
import { rules } from "../../policy/rules";

const today = new Date("2026-12-01T12:00:00Z");
const ingress = "aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule";
const encryption = { name: "encryption-provider-config", value: "/a" };
const audit = { name: "audit-policy-file", value: "/b" };
const auditLog = { name: "audit-log-path", value: "-" };

interface Case {
    readonly title: string;
    readonly rule: string;
    readonly type?: string;
    readonly props: Record<string, unknown>;
    readonly expected?: RegExp;
}

/** A case without `expected` complies with its rule. */
const cases: readonly Case[] = [
    {
        title: "a connection without a host key",
        rule: "host-keys",
        type: "command:remote:Command",
        props: { connection: { host: "a" } },
        expected: /^connection accepts any SSH host key; set its hostKey$/,
    },
    {
        title: "a bastion without a host key",
        rule: "host-keys",
        type: "command:remote:CopyToRemote",
        props: { connection: { host: "a", hostKey: "ssh-ed25519 A", proxy: { host: "b", hostKey: "" } } },
        expected: /^connection\.proxy accepts/,
    },
    {
        title: "a connection with a host key",
        rule: "host-keys",
        type: "command:remote:Command",
        props: { connection: { host: "a", hostKey: "ssh-ed25519 A" } },
    },
    {
        title: "SSH open to the internet",
        rule: "open-to-the-world",
        type: ingress,
        props: { cidrIpv4: "0.0.0.0/0", ipProtocol: "tcp", fromPort: 22, toPort: 22 },
        expected: /^port 22 is open to 0\.0\.0\.0\/0; set awsAllowedCidrs to your own networks$/,
    },
    {
        title: "all ports open to the internet",
        rule: "open-to-the-world",
        type: ingress,
        props: { cidrIpv6: "::/0", ipProtocol: "-1" },
        expected: /^ports 22 and 6443 are open to ::\/0/,
    },
    {
        title: "the API open to a restricted CIDR",
        rule: "open-to-the-world",
        type: ingress,
        props: { cidrIpv4: "203.0.113.0/24", ipProtocol: "tcp", fromPort: 6443, toPort: 6443 },
    },
    {
        title: "web ports open to the internet",
        rule: "open-to-the-world",
        type: ingress,
        props: { cidrIpv4: "0.0.0.0/0", ipProtocol: "tcp", fromPort: 80, toPort: 443 },
    },
    {
        title: "one zone",
        rule: "one-zone",
        type: "kubeadm:platforms:AwsNetwork",
        props: { zones: ["eu-central-1a"] },
        expected: /^all machines are in eu-central-1a; set awsZones to two or three zones/,
    },
    {
        title: "two zones",
        rule: "one-zone",
        type: "kubeadm:platforms:AwsNetwork",
        props: { zones: ["eu-central-1a", "eu-central-1b"] },
    },
    {
        title: "unencrypted Secrets",
        rule: "secrets-in-etcd",
        props: withFlags(audit),
        expected: /encryption-provider-config in apiServerExtraArgs to its path$/,
    },
    { title: "encrypted Secrets", rule: "secrets-in-etcd", props: withFlags(encryption) },
    {
        title: "a missing audit log",
        rule: "audit-log",
        props: withFlags(encryption),
        expected: /^there is no audit log; /,
    },
    {
        title: "an audit policy without a log",
        rule: "audit-log",
        props: withFlags(audit),
        expected: /^there is no audit log; /,
    },
    { title: "an audit log", rule: "audit-log", props: withFlags(audit, auditLog) },
    {
        title: "a minor version near its end of life",
        rule: "kubernetes-end-of-life",
        props: withVersion("v1.35.9"),
        expected:
            /^v1\.35\.9 reaches end of life on 2027-02-28, in 89 days; set kubernetesVersion to the next minor version$/,
    },
    {
        title: "a minor version far from its end of life",
        rule: "kubernetes-end-of-life",
        props: withVersion("v1.37.1"),
    },
    {
        title: "an image without a version",
        rule: "image-versions",
        props: {
            patches: asLines(stringify({ "etcd.yaml": "spec: { containers: [{ image: 'registry:5000/etcd' }] }" })),
        },
        expected:
            /^the image registry:5000\/etcd has no version; add a version tag, such as registry:5000\/etcd:1\.2\.3$/,
    },
    {
        title: "a value that mentions images",
        rule: "image-versions",
        props: { patches: asLines(stringify({ "a.yaml": "name: image-cache" })) },
    },
    {
        title: "an image tagged latest",
        rule: "image-versions",
        type: "kubeadm:index:Addon",
        props: { manifest: "kind: Namespace\n---\nspec: { image: 'a/b:latest' }\n" },
        expected: /^the image a\/b:latest has no version; add a version tag, such as a\/b:1\.2\.3$/,
    },
    {
        title: "images with a tag or a digest",
        rule: "image-versions",
        props: { patches: asLines(stringify({ "a.yaml": "[{ image: 'a:5000/b:v1' }, { image: 'a@sha256:00' }]" })) },
    },
];

describe("a rule of the policy pack", () => {
    cases.forEach(({ title, rule, type = documentType, props, expected }) => {
        it(`${rule} ${expected === undefined ? "accepts" : "reports"} ${title}`, () => {
            const found = rules.find(({ name }) => name === rule);

            const problems = found?.problems({ type, name: "document", props }, { now: today, days: 90 });

            assert.equal(problems?.length, expected === undefined ? 0 : 1, problems?.join("\n"));
            assert.match(problems[0] ?? "", expected ?? /^$/);
        });
    });

    for (const [apiServer, expected] of [
        [{ version: "v1.35.9", flags: [] }, ["secrets-in-etcd", "audit-log", "kubernetes-end-of-life"]],
        [{ version: "v1.37.1", flags: [encryption.name, audit.name, auditLog.name] }, []],
        [undefined, []],
    ] as const) {
        it(`reports ${expected.length} violations for the KubeadmCluster output ${JSON.stringify(apiServer)}`, () => {
            const resource = { type: "pulumi-kubeadm:index:KubeadmCluster", name: "prod", props: { apiServer } };

            const broken = rules.filter(({ name }) => problemsOf(name, resource).length > 0);

            assert.deepEqual(
                broken.map(({ name, checksApiServer }) => [name, checksApiServer]),
                expected.map((name) => [name, true]),
            );
        });
    }

    it("ignores values that are unknown during a preview", () => {
        const props = new Proxy(
            {},
            {
                get: () => {
                    throw new Error("string value at .a can't be known during preview");
                },
            },
        );

        for (const type of [documentType, "command:remote:Command", ingress, "kubeadm:platforms:AwsNetwork"]) {
            const resource = { type, name: "document", props };
            assert.deepEqual(
                rules.flatMap(({ problems }) => problems(resource, { now: today, days: 90 })),
                [],
            );
        }
    });

    it("knows the end of life of each supported minor version", () => {
        const ends = Object.keys(kubernetesMinors).map((minor) => endOfLife(`v${minor}.0`)?.getTime() ?? Number.NaN);

        assert.ok(ends.every((end, index) => end > (ends[index - 1] ?? today.getTime())));
    });
});

function problemsOf(rule: string, resource: Resource): string[] {
    return rules
        .filter(({ name }) => name === rule)
        .flatMap(({ problems }) => problems(resource, { now: today, days: 90 }));
}

function withFlags(...extraArgs: readonly object[]): Record<string, unknown> {
    return { clusterConfiguration: asLines(stringify({ apiServer: { extraArgs } })) };
}

function withVersion(kubernetesVersion: string): Record<string, unknown> {
    return { clusterConfiguration: asLines(stringify({ kubernetesVersion })) };
}
