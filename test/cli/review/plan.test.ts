import assert from "node:assert/strict";
import { checksums } from "../../../cli/review/plan";

const secret = (plaintext: string) => ({
    "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270",
    plaintext,
});

describe("the checksum of a step's change", () => {
    it("is stable across previews, although new steps get different ids", () => {
        assert.equal(
            sumOf(["a-settle62cfe16e b-settle0011aabb", "x"]),
            sumOf(["a-settlec7d73f41 b-settle22334455", "x"]),
        );
    });

    it("differs for another machine", () => {
        assert.notEqual(sumOf(["i-62cfe16e"]), sumOf(["i-c7d73f41"]));
    });

    it("differs for another secret", () => {
        assert.notEqual(sumOf([], "one"), sumOf([], "two"));
    });

    it("cannot be computed from the inputs alone", () => {
        assert.notEqual(sumOf([], "one", "key"), sumOf([], "one", "guess"));
    });

    it("depends on plain inputs but on no secret if there is no key", () => {
        assert.equal(sumOf([], "one", ""), sumOf([], "two", ""));
        assert.notEqual(sumOf(["a"], "one", ""), sumOf(["b"], "one", ""));
    });
});

function sumOf(triggers: readonly string[], plaintext = "", key = "key"): string | undefined {
    const plan = (name: string, adds: object) => [`urn:pulumi:dev::p::t::${name}`, { goal: { inputDiff: { adds } } }];
    const resourcePlans = Object.fromEntries([
        plan("a-settle", {}),
        plan("b-settle", {}),
        plan("a-membership", { triggers, stdin: secret(plaintext) }),
    ]) as object;
    return checksums({ resourcePlans: { ...resourcePlans } }, key, ["urn:pulumi:dev::p::t::a-membership"])[
        "a-membership"
    ];
}

describe("the checksum of a change to the user's own resource", () => {
    const urn = "urn:pulumi:dev::p::t::web";
    const sum = (value: unknown) =>
        checksums({ resourcePlans: { [urn]: { goal: { inputDiff: { adds: { value } } } } } }, "key", [], [urn])["web"];

    for (const [title, one, other, isSame] of [
        ["detects a different input", "debian-12", "debian-13", false],
        ["detects a different id", "ami-62cfe16e", "ami-c7d73f41", false],
        ["detects a value that is no longer null", null, "", false],
        ["ignores an auto-naming suffix of 7 digits", "web-62cfe16", "web-c7d73f4", true],
        ["ignores an auto-naming suffix of 8 digits", "default/web-62cfe16e", "default/web-c7d73f41", true],
        ["does not depend on a secret", secret("one"), secret("two"), true],
    ] as const) {
        it(title, () => {
            assert.equal(sum(one) === sum(other), isSame);
        });
    }
});
