import assert from "node:assert/strict";
import { parse, parseAllDocuments, stringify } from "yaml";
import { readStackFile } from "../../cli/setup/checks/stackFile";
import { configWarnings } from "../../config/warnings";
import { hostKeys, hostsOf } from "../support/hosts";
import { keyPair } from "../support/keyPair";
import { files, pages, textOf } from "./pages";

type Keys = Readonly<Record<string, unknown>>;

const nodes = ["control-plane-1", "control-plane-2", "control-plane-3", "worker-1", "worker-2"];
const privateKey = keyPair().private;
const onHosts = { platform: "hosts", hosts: hostsOf(["load-balancer", ...nodes]), hostsAgent: true };
const onAws = { platform: "aws", awsZones: ["eu-west-1a", "eu-west-1b", "eu-west-1c"] };
const inNewVpc = { ...onAws, awsAllowedCidrs: ["203.0.113.7/32"] };

/** What the reader's stack already has, by page. Other pages assume the default stack. */
const stacks: Readonly<Record<string, Keys>> = {
    "docs/aws.md": inNewVpc,
    "docs/aws-pools.md": inNewVpc,
    "docs/closed-networks.md": { ...onHosts, httpProxy: "http://proxy.example.com:3128" },
    "docs/hosts.md": onHosts,
};

/** Examples that assume another stack than the rest of their page. */
const exceptions: readonly [RegExp, Keys][] = [
    [/:awsBastion:/, { ...onAws, awsBastionKey: privateKey }],
    [/:cilium/, { ...onHosts, cni: "cilium" }],
    [/s3:\/\//, { ...inNewVpc, etcdSnapshotsLogin: { accessKeyId: "id", secretAccessKey: "secret" } }],
];

const jobs = files.filter((file) => /^examples\/ci\/.*\.yaml$/.test(file));
const examples = [...pages.flatMap(examplesOf), ...jobs.map((page) => ({ page, line: 1, text: textOf(page) }))];

describe("the YAML examples of the manual", () => {
    it("are found", () => {
        assert.ok(examples.length > 35, `found only ${examples.length}`);
    });

    for (const { page, line, text } of examples) {
        it(`${page}:${line} can be pasted as printed`, () => {
            assert.deepEqual(
                parseAllDocuments(text).flatMap(({ errors }) => errors.map(({ message }) => message)),
                [],
            );
            if (/^ *(config:$|[\w-]+:\w+:)/m.test(text)) {
                const stack = exceptions.find(([pattern]) => pattern.test(text))?.[1] ?? stacks[page];
                const { problems, config } = readStackFile("dev", pasteInto(stack ?? {}, text));

                assert.deepEqual(config === undefined ? [] : configWarnings(config), []);
                // Only the test's own secrets are in plain text.
                assert.deepEqual(
                    problems.filter((problem) => !/^(awsBastionKey|etcdSnapshotsLogin): .*plain/.test(problem)),
                    [],
                );
            }
        });
    }
});

function examplesOf(page: string): { page: string; line: number; text: string }[] {
    const markdown = textOf(page);
    return [...markdown.matchAll(/^( *)```ya?ml\n(.*?)^\1```/gms)].map(({ 1: indent = "", 2: block = "", index }) => ({
        page,
        line: markdown.slice(0, index).split("\n").length,
        text: block.replaceAll(new RegExp(`^${indent}`, "gm"), ""),
    }));
}

/** Appends an example to a stack file as text, and fills in the reader's host keys. */
function pasteInto(stack: Keys, example: string): string {
    const unused = [...hostKeys];
    const pasted = example.replace(/^config:\n/, "").replaceAll(/ssh-ed25519 \w+\.\.\./g, () => unused.pop() ?? "");
    const kept = Object.entries({ clusterName: "dev", ...stack }).filter(
        ([key]) => !(`pulumi-kubeadm:${key}` in (parse(pasted) as Keys)),
    );
    return stringify({ config: Object.fromEntries(kept) }) + pasted;
}
