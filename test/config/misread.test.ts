import assert from "node:assert/strict";
import { misreadNumbers } from "../../config/misread";

const config = {
    clusterName: "7",
    controlPlaneNodes: 3,
    workerNodes: 8,
    workerLabels: { rack: "10", release: "1.1", asset: "5349", id: "31", zone: "3", quoted: "012" },
    apiServerExtraArgs: { "audit-log-maxage": "24", "max-requests-inflight": "800", v: "3" },
    workerTaints: ["rack=10:NoSchedule"],
    kubelet: { kubeAPIQPS: 1.5 },
};

describe("numbers in the stack file", () => {
    it("are refused if YAML parses them differently from how they were typed", () => {
        const file = `
config:
  aws:profile: 012
  project:clusterName: 007
  project:controlPlaneNodes: 03
  project:workerNodes: 010
  project:workerLabels: { rack: 012, release: 1.10, asset: 0012345, id: 0x1F, zone: 3, quoted: "012" }
  project:apiServerExtraArgs: { audit-log-maxage: 030, max-requests-inflight: 800, v: 3.0 }
  project:kubelet:
    kubeAPIQPS: 1.50
`;

        assert.deepEqual(misreadNumbers(file, "project", config), [
            'clusterName: YAML reads 007 as 7; write "007" in quotes, or write 7',
            'workerNodes: YAML reads 010 as 8; write "010" in quotes, or write 8',
            'workerLabels: rack: YAML reads 012 as 10; write "012" in quotes, or write 10',
            'workerLabels: release: YAML reads 1.10 as 1.1; write "1.10" in quotes, or write 1.1',
            'workerLabels: asset: YAML reads 0012345 as 5349; write "0012345" in quotes, or write 5349',
            'workerLabels: id: YAML reads 0x1F as 31; write "0x1F" in quotes, or write 31',
            'apiServerExtraArgs: audit-log-maxage: YAML reads 030 as 24; write "030" in quotes, or write 24',
        ]);
    });

    // The expected values were observed with Pulumi 3.259.0.
    for (const [typed, read] of Object.entries({
        "0123456789": "123456789",
        "123456789012345678901": "123456789012345680000",
        "0269428312345678901": "269428312345678900",
        "1234e56": "1.234e+59",
        "1e3": "1000",
        "1_000": "1000",
        "1.10": "1.1",
        "+5": "5",
        "0o17": "15",
        "0X1F": "31",
        "0b11": "3",
    })) {
        it(`are refused in a string flag: ${typed}`, () => {
            const file = `config: { project:apiServerExtraArgs: { oidc-client-id: ${typed} } }`;

            assert.deepEqual(misreadNumbers(file, "project", { apiServerExtraArgs: { "oidc-client-id": read } }), [
                `apiServerExtraArgs: oidc-client-id: YAML reads ${typed} as ${read}; write "${typed}" in quotes, or write ${read}`,
            ]);
        });
    }

    for (const { line, path } of [
        { line: "workerLabels: { rack: 012 }", path: "workerLabels: rack" },
        { line: "project:config:workerLabels: { rack: 012 }", path: "workerLabels: rack" },
        { line: "project:workerTaints: [{ key: rack, value: 012, effect: NoSchedule }]", path: "workerTaints: value" },
        {
            line: "project:apiServerExtraArgs: [{ name: v, value: 3.0 }, { name: audit-log-maxage, value: 012 }]",
            path: "apiServerExtraArgs: audit-log-maxage",
        },
    ]) {
        it(`are refused in each form of a key: ${line}`, () => {
            assert.deepEqual(misreadNumbers(`config:\n  ${line}`, "project", config), [
                `${path}: YAML reads 012 as 10; write "012" in quotes, or write 10`,
            ]);
        });
    }

    it("are accepted if the engine passes them on as typed", () => {
        const file =
            "config: { workerLabels: { a: 269428312345678901, b: 1:30, c: -1, d: 0, e: 1.2.3, f: !!str 012 } }";

        assert.deepEqual(misreadNumbers(file, "project", config), []);
    });

    it("cause no problems without a stack file", () => {
        assert.deepEqual(misreadNumbers("", "project", config), []);
    });
});
