import assert from "node:assert/strict";
import {
    intentOnlyEnvironment,
    packWithIntent,
    replaceEnvironment,
    stdinToSend,
} from "../../../components/machine/intent";
import { revisionIn, Script, type Value } from "../../../components/machine/script";

const declared = new Script("components/addons/apply-addon.sh");
const values = { NODE: "a", MANIFEST: "kind: Pod" };

/** The script as another release would have it. */
function edited(changes: Partial<Pick<Script, "text" | "revision" | "name">>): Script {
    return Object.assign(new Script("components/addons/apply-addon.sh"), changes);
}

function intentWith(MANIFEST: Value): string {
    return declared.intent({ NODE: "a", MANIFEST });
}

describe("a script's intent", () => {
    for (const [title, one, other, isSame] of [
        ["the text of an embedded script", { text: "a", intent: "1" }, { text: "b", intent: "1" }, true],
        ["the intent of an embedded script", { text: "a", intent: "1" }, { text: "a", intent: "2" }, false],
        ["the type of an empty value", "", [], true],
        ["a value that is cleared", "a", "", false],
        ["false against no value", false, "", false],
        ["0 against no value", 0, "", false],
        ["an empty item in a list", [""], [], false],
        ["the order of a list", ["a", "b"], ["b", "a"], false],
        ["how a list is split", ["a b"], ["a", "b"], false],
    ] as const) {
        it(`${isSame ? "ignores" : "covers"} ${title}`, () => {
            assert.equal(intentWith(one) === intentWith(other), isSame);
        });
    }

    it("ignores the order of the variables, and a new variable that is empty", () => {
        const withMore = declared.with("kubectl.sh");

        assert.equal(
            withMore.intent({ KUBECONFIG_TEXT: "", MANIFEST: "kind: Pod", NODE: "a" }),
            declared.intent(values),
        );
    });
});

describe("revisionIn", () => {
    it("is 1 unless the script has a line with another number", () => {
        assert.deepEqual(["# Does it.\nmain\n", "# Does it.\n# Revision: 12\nmain\n"].map(revisionIn), [1, 12]);
    });

    for (const lines of [
        "# revision: 2",
        "#Revision: 2",
        "# Revision: two",
        "# Revision: 0",
        "# Revision: 2\n# Revision: 3",
    ]) {
        it(`refuses ${JSON.stringify(lines)}, which would otherwise rerun nothing`, () => {
            assert.throws(() => revisionIn(`${lines}\nmain\n`), /"# Revision: 2"/);
        });
    }
});

describe("stdinToSend", () => {
    const last = { stdin: packWithIntent(declared, values), triggers: ["machine 1"] };
    const text = `${declared.text}: reworded\n`;
    const reworded = packWithIntent(edited({ text }), values);
    const changed = packWithIntent(edited({ text }), { ...values, NODE: "b" });
    const replace = (...args: string[]) => replaceEnvironment(["up", ...args]);
    const urn = "urn:pulumi:dev::shop::command:remote:Command::a-settle";

    for (const [title, desired, env, isKept] of [
        ["a new text", { stdin: reworded }, {}, true],
        ["a changed value", { stdin: changed }, {}, false],
        ["a raised revision", { stdin: packWithIntent(edited({ revision: 99 }), values) }, {}, false],
        ["another script", { stdin: packWithIntent(edited({ name: "remove-addon" }), values) }, {}, false],
        ["a script without an intent", { stdin: edited({ text }).pack(values) }, {}, false],
        ["a new machine", { stdin: reworded, triggers: ["machine 2"] }, {}, false],
        ["--replace", { stdin: reworded }, replace("--replace", "other", "--replace", urn), false],
        ["--target-replace=", { stdin: reworded }, replace(`--target-replace=${urn}`), false],
        ["--replace of another step", { stdin: reworded }, replace("--replace", `${urn}d`, "--target", urn), true],
        ["a new trigger in repair's preview", { stdin: reworded, triggers: [] }, intentOnlyEnvironment, true],
        ["a changed value in repair's preview", { stdin: changed }, intentOnlyEnvironment, false],
    ] as const) {
        it(`sends the ${isKept ? "stored" : "current"} stdin for ${title}`, () => {
            assert.notEqual(desired.stdin, last.stdin);
            assert.equal(stdinToSend("a-settle", { ...last, ...desired }, last, env), (isKept ? last : desired).stdin);
        });
    }

    it("never keeps a stdin that has no intent", () => {
        const [stored, desired] = [declared.pack(values), declared.pack({ ...values, NODE: "b" })];

        assert.equal(stdinToSend("a-admit", { stdin: desired }, { stdin: stored }, {}), desired);
    });
});
