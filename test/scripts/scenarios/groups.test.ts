import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import {
    expand,
    groups,
    scenarioFolder,
    scenarioNames,
    sequencesOf,
    ungrouped,
} from "../../../scripts/scenarios/groups";

describe("the groups of scenarios", () => {
    const sequences = Object.values(groups).flat();

    it("have each scenario exactly once", () => {
        assert.deepEqual([...sequences.flat(), ...ungrouped].sort(), scenarioNames().sort());
    });

    it("are not named like a scenario", () => {
        assert.deepEqual(
            scenarioNames().filter((name) => name in groups),
            [],
        );
    });

    for (const sequence of sequences.filter(({ length }) => length > 1)) {
        it(`run ${sequence.join(", ")} on one cluster`, () => {
            const modules = sequence.map(
                (name) => /support\/(\w+Cluster)";/.exec(readFileSync(`${scenarioFolder}/${name}.ts`, "utf8"))?.[1],
            );

            assert.deepEqual([...new Set(modules)], [modules[0] ?? "a shared cluster"]);
        });
    }

    const table = { first: [["a", "b", "c"], ["d"]], second: [["e"]] };
    const selections: [names: string, clusters: string[]][] = [
        ["first", ["a b c", "d"]],
        ["b", ["b"]],
        ["e c a", ["a c", "e"]],
        ["second a e", ["a", "e"]],
        ["x y a", ["a", "x", "y"]],
    ];
    for (const [names, clusters] of selections) {
        it(`divide "${names}" into ${JSON.stringify(clusters)}`, () => {
            assert.deepEqual(
                sequencesOf(expand(names.split(" "), table), table).map((sequence) => sequence.join(" ")),
                clusters,
            );
        });
    }
});
