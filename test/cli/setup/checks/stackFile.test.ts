import assert from "node:assert/strict";
import { readStackFile } from "../../../../cli/setup/checks/stackFile";

describe("a stack file, read without the engine", () => {
    const own = (lines: readonly string[]): string =>
        ["config:", ...lines.map((line) => `  pulumi-kubeadm:${line}`)].join("\n");

    it("accepts keys with and without the project prefix", () => {
        const { problems, config } = readStackFile(
            "dev",
            "config:\n  workerNodes: 3\n  pulumi-kubeadm:cni: none\n  aws:region: x",
        );

        assert.deepEqual(problems, []);
        assert.deepEqual([config?.workerNodes, config?.cni, config?.clusterName], [3, "none", "dev"]);
    });

    it("reports all problems", () => {
        assert.deepEqual(readStackFile("dev", own(["workerNode: 3", "controlPlaneNodes: 2"])).problems, [
            "unknown key workerNode; did you mean workerNodes?",
            "controlPlaneNodes: 2 is even, but etcd should have an odd count; use 1, 3, 5 or 7",
        ]);
    });

    it("keeps all digits of an id, as the engine does", () => {
        const { problems, config } = readStackFile("dev", own(["workerLabels: { id: 269428312345678901 }"]));

        assert.deepEqual(problems, []);
        assert.deepEqual(config?.workerLabels, { id: "269428312345678901" });
    });

    it("reports a number that the engine would misread", () => {
        assert.deepEqual(readStackFile("dev", own(["workerLabels: { rack: 012 }"])).problems, [
            'workerLabels: rack: YAML reads 012 as 10; write "012" in quotes, or write 10',
        ]);
    });

    it("has the defaults for keys that are left empty", () => {
        const empty = own(["workerNodes:", "certSANs:", "workerLabels:"]);

        assert.deepEqual(readStackFile("dev", empty), readStackFile("dev", "config: {}"));
    });

    it("reports the line of a YAML syntax error", () => {
        const [problem = "", ...others] = readStackFile("dev", 'config:\n  a: "b').problems;

        assert.match(problem, /^Pulumi\.dev\.yaml: .* at line 2/);
        assert.deepEqual(others, []);
    });

    for (const [text, problem] of [
        ["```yaml\nconfig:\n  workerNodes: 3\n```\n", "line 1 is a Markdown code fence; remove it"],
        ["config:\n  cni: none\n  workerNodes:\u00a03\n", "line 3 contains a no-break space; use an ordinary space"],
    ] as const) {
        it(`names the cause of a syntax error: ${problem}`, () => {
            assert.deepEqual(readStackFile("dev", text).problems, [`Pulumi.dev.yaml: ${problem}`]);
        });
    }

    for (const [title, text] of [
        ["a merge key", own(["workerPools: { a: &pool { count: 4 }, b: { <<: *pool } }"])],
        ["CR line ends", "config:\r  workerPools:\r    b: { count: 4 }\r"],
        ["an empty second document", `${own(["workerPools: { b: { count: 4 } }"])}\n---\n`],
    ] as const) {
        it(`reads ${title}, as the engine does`, () => {
            assert.equal(readStackFile("dev", text).config?.workerPools["b"]?.count, 4);
        });
    }

    it("reports a misplaced key, and not what follows from its absence", () => {
        assert.deepEqual(readStackFile("dev", `${own(["platform: hosts"])}\nhosts: {}`).problems, [
            'line 3: hosts is outside "config:", where Pulumi ignores it; indent it below "config:"',
        ]);
    });

    const hosts = "hosts: { control-plane-1: { address: 10.0.0.1, hostKey: x } }";

    it("assumes that encrypted values are valid, and still reports other problems", () => {
        const { problems } = readStackFile(
            "dev",
            own(["platform: hosts", hosts, "hostsKey: { secure: AAA }", "cni: x"]),
        );

        assert.deepEqual(
            problems.filter((problem) => problem.startsWith("hostsKey")),
            [],
        );
        assert.ok(
            problems.some((problem) => problem.startsWith("cni: ")),
            problems.join("\n"),
        );
    });

    it("reports a key that is stored in plain text", () => {
        const { problems } = readStackFile("dev", own(["platform: hosts", hosts, "hostsKey: AAA"]));

        assert.ok(
            problems.some((problem) => problem.startsWith("hostsKey: is stored in plain text")),
            problems.join("\n"),
        );
    });

    it("is not validated if part of the configuration is in a Pulumi environment", () => {
        assert.deepEqual(readStackFile("dev", `environment: [prod]\n${own(["controlPlaneNodes: 2"])}`), {
            problems: [],
        });
    });
});
