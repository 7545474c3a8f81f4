import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { parse, parseAllDocuments, stringify } from "yaml";
import { packageRoot } from "../base/packageRoot";
import { readStackFile } from "../cli/setup/checks/stackFile";
import { hostKeys, hostsOf } from "./support/hosts";
import { keyPair } from "./support/keyPair";

type Keys = Readonly<Record<string, unknown>>;

const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"];
const privateKey = keyPair().private;
const onHosts = { platform: "hosts", hosts: hostsOf(["load-balancer", ...nodes]), hostsKey: privateKey };
const onAws = { platform: "aws", awsZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"] };
const inNewVpc = { ...onAws, awsAllowedCidrs: ["203.0.113.7/32"] };

/** What the reader's stack already has, by page. Other pages assume the default stack. */
const stacks: Readonly<Record<string, Keys>> = {
    "docs/aws.md": inNewVpc,
    "docs/aws-pools.md": inNewVpc,
    "docs/closed-networks.md": { ...onHosts, httpProxy: "http://proxy.example.com:3128" },
    "docs/first-cluster.md": onHosts,
    "docs/hosts.md": onHosts,
};

/** Examples that assume another stack than the rest of their page. */
const exceptions: readonly [RegExp, Keys][] = [
    [/:awsBastion:/, { ...onAws, awsBastionKey: privateKey }],
    [/:cilium/, { ...onHosts, cni: "cilium" }],
    [/:etcdNodes:|\[etcd-1/, { etcd: "external" }],
    [/s3:\/\//, { ...inNewVpc, etcdSnapshotsLogin: { accessKeyId: "id", secretAccessKey: "secret" } }],
];

const docs = readdirSync(join(packageRoot, "docs"), { recursive: true, encoding: "utf8" });
const pages = ["README.md", "examples/cluster/README.md", ...docs.map((name) => `docs/${name}`)];
const examples = pages.filter((page) => page.endsWith(".md")).flatMap(examplesOf);

describe("the YAML examples of the manual", () => {
    it("are found", () => {
        assert.ok(examples.length > 50, `found only ${examples.length}`);
    });

    for (const { page, line, text } of examples) {
        it(`${page}:${line} can be pasted as printed`, () => {
            assert.deepEqual(
                parseAllDocuments(text).flatMap(({ errors }) => errors.map(({ message }) => message)),
                [],
            );
            if (/^ *(config:$|[\w-]+:\w+:)/m.test(text)) {
                const stack = exceptions.find(([pattern]) => pattern.test(text))?.[1] ?? stacks[page];
                const { problems } = readStackFile("dev", pasteInto(stack ?? {}, text));

                // Only the test's own secrets are in plain text.
                assert.deepEqual(
                    problems.filter(
                        (problem) => !/^(hostsKey|awsBastionKey|etcdSnapshotsLogin): .*plain/.test(problem),
                    ),
                    [],
                );
            }
        });
    }
});

function examplesOf(page: string): { page: string; line: number; text: string }[] {
    const markdown = readFileSync(join(packageRoot, page), "utf8");
    return [...markdown.matchAll(/^( *)```ya?ml\n(.*?)^\1```/gms)].map(({ 1: indent = "", 2: block = "", index }) => ({
        page,
        line: markdown.slice(0, index).split("\n").length,
        text: block.replaceAll(new RegExp(`^${indent}`, "gm"), ""),
    }));
}

/** Appends an example to a stack file as text, and fills in the reader's nodes and host keys. */
function pasteInto(stack: Keys, example: string): string {
    const unused = [...hostKeys];
    const entries = nodes.map((name, index) => `${name}: { address: 10.0.0.10${index}, hostKey: ssh-ed25519 A... }`);
    const pasted = example
        .replace("# and your nodes", entries.join("\n    "))
        .replace(/^config:\n/, "")
        .replaceAll(/ssh-ed25519 \w+\.\.\./g, () => unused.pop() ?? "");
    const kept = Object.entries({ clusterName: "dev", ...stack }).filter(
        ([key]) => !(`pulumi-kubeadm:${key}` in (parse(pasted) as Keys)),
    );
    return stringify({ config: Object.fromEntries(kept) }) + pasted;
}
