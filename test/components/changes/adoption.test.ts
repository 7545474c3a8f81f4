import assert from "node:assert/strict";
import { adoptionEffects, adoptionFacts, adoptionProblems } from "../../../components/changes/adoption";
import type { ClusterFacts } from "../../../components/changes/clusterFacts";
import { adoptable, adoptedMachines as adopted } from "../../support/adoptedCluster";
import { assertProblem } from "../../support/assertProblem";
import { factsOf } from "../../support/factsOf";
import { recordOf } from "../../support/rotations";

const created = factsOf(adoptable);
const observed: ClusterFacts = { ...created, adoption: "observe", adopted };
const managed: ClusterFacts = { ...observed, adoption: "manage" };

describe("adoptionFacts", () => {
    const { machines } = created;
    const conversions = { "worker-1": "drain" } as const;
    const cases: [string, Parameters<typeof adoptionFacts>, object][] = [
        ["are empty for a created cluster", [undefined, created, machines], {}],
        [
            "start with all machines",
            ["observe", undefined, machines],
            { adoption: "observe", adopted, conversions: {} },
        ],
        [
            "keep the conversions",
            ["observe", { ...observed, conversions }, machines],
            { adoption: "observe", adopted, conversions },
        ],
        ["stay when the key is removed", [undefined, managed, machines], { adoption: "manage", adopted }],
        [
            "leave out replaced and new machines",
            ["manage", managed, { ...machines, "worker-1": "other", "worker-2": "new" }],
            { adoption: "manage", adopted: adopted.slice(0, 2) },
        ],
    ];
    for (const [title, args, expected] of cases) {
        it(title, () => {
            assert.deepEqual(adoptionFacts(...args), expected);
        });
    }
});

describe("adoptionProblems", () => {
    for (const [title, before, hasClaims, problems] of [
        ["an empty stack", undefined, false, [undefined, undefined, /needs an earlier update/]],
        ["an interrupted creation", undefined, true, [undefined, /nothing to adopt/, /nothing to adopt/]],
        ["a created cluster", created, true, [undefined, /nothing to adopt/, /nothing to adopt/]],
        ["an observed cluster", observed, false, [/key is missing/, undefined, undefined]],
        ["an interrupted conversion", observed, true, [/key is missing/, /cannot go back to "observe"/, undefined]],
        ["a managed cluster", managed, true, [undefined, /cannot go back to "observe"/, undefined]],
    ] as const) {
        ([undefined, "observe", "manage"] as const).forEach((wanted, index) => {
            it(`${problems[index] ? "refuses" : "accepts"} ${wanted ?? "no key"} for ${title}`, () => {
                assertProblem(
                    adoptionProblems(wanted, before, created, { hasClaims, isInitialized: false }),
                    problems[index],
                );
            });
        });
    }

    const changes: [string, Partial<ClusterFacts>, boolean, RegExp?][] = [
        ["an upgrade", { kubernetesVersion: "1.99.0" }, true, /an upgrade must wait/],
        ["a restore", { restore: { from: "a.db", count: 1, origin: "1: a.db" } }, true, /a restore must wait/],
        ["a replacement", { generations: { "worker-1": 1 } }, false, /\(worker-1\) must wait/],
        ["a replacement", { generations: { "worker-1": 1 } }, true],
        ["a new key for Secrets", factsOf({ ...adoptable, encryptionKeyVersion: 1 }), true, /encryptionKeyVersion/],
        ["a rotation", { rotation: recordOf("1 finish", "2 trust").to }, true, /a rotation must wait/],
    ];
    for (const [title, change, isInitialized, problem] of changes) {
        it(`${problem ? "refuses" : "accepts"} ${title} ${isInitialized ? "during" : "before"} the conversion`, () => {
            assertProblem(
                adoptionProblems("manage", observed, { ...managed, ...change }, { hasClaims: true, isInitialized }),
                problem,
            );
        });
    }
});

describe("adoptionEffects", () => {
    it("list the conversion's drains, API outage and machine claims", () => {
        const conversions = { "control-plane-1": "restart", "worker-1": "drain" } as const;

        const effects = adoptionEffects({ ...observed, conversions }, managed);

        assert.deepEqual(
            effects.map(({ nodes, drains, api, irreversible }) => [nodes.join(), drains, api, irreversible]),
            [
                ["worker-1", true, undefined, undefined],
                ["control-plane-1", false, "outage", undefined],
                ["control-plane-1,worker-1", undefined, undefined, true],
            ],
        );
    });

    it("are empty for other updates", () => {
        assert.deepEqual(
            [observed, managed].flatMap((facts) => adoptionEffects(facts, facts)),
            [],
        );
    });
});
