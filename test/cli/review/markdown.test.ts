import assert from "node:assert/strict";
import { markdown } from "../../../cli/review/markdown";
import type { Review } from "../../../cli/review/review";

const nothing: Review = {
    stack: "prod",
    refused: [],
    advice: [],
    happens: [],
    documents: [],
    steps: ["update a"],
    checksums: {},
};
const happening = { nodes: ["worker-1"], what: "it is drained", why: "", noticed: "", isFinal: false };

describe("a review as a comment", () => {
    it("escapes user-supplied text", () => {
        const happens = [{ ...happening, why: "patches <b>*@team*</b> #1 `x`" }];

        const comment = markdown({ ...nothing, happens });

        assert.ok(
            comment.includes(String.raw`patches &lt;b>\*<code>&#64;team</code>\*&lt;/b> <code>&#35;1</code> \`x\``),
            comment,
        );
    });

    for (const [line, expected] of [
        ['"@org/team"', '"<code>&#64;org/team</code>"'],
        ["org/repo#12", "org/repo<code>&#35;12</code>"],
        ["GH-12, !3", "<code>GH-12</code>, <code>!3</code>"],
        ["</code>@a", "&lt;/code><code>&#64;a</code>"],
        ["/close", "&#47;close"],
        ["worker-2@7", "worker-2&#64;7"],
    ] as const) {
        it(`keeps ${line} from notifying or acting`, () => {
            assert.equal(
                markdown({ ...nothing, refused: [line] })
                    .trim()
                    .split("\n")
                    .at(-1),
                expected,
            );
        });
    }

    it("uses a code fence that the diff cannot close", () => {
        const documents = [{ document: "containerd", nodes: ["worker-1"], diff: ["+```", "+<script>"] }];

        const comment = markdown({ ...nothing, documents });

        assert.ok(comment.includes("\n````diff\n+```\n+<script>\n````\n"), comment);
    });

    it("omits parts that are too long, with a notice", () => {
        const documents = ["a", "b".repeat(5000), "c"].map((line) => ({
            document: `document ${line.charAt(0)}`,
            nodes: ["worker-1"],
            diff: [`+${line}`],
        }));

        const comment = markdown({ ...nothing, happens: [happening], documents }, 1000);

        assert.ok(comment.length <= 1000);
        assert.match(comment, /document a/);
        assert.doesNotMatch(comment, /document b|bbb/);
        assert.match(comment, /document c/);
        assert.match(comment, /^1 part is too long to show here; for the full review, run `npm run review`\.$/m);
    });

    it("shows errors as a Markdown list, with user-supplied text escaped", () => {
        const refused = ["this change has 2 problems:", '  workerNodes: "<3" is no number', "  a_b: *", "and another"];

        const comment = markdown({ ...nothing, refused, steps: [] });

        const lines = [
            "this change has 2 problems:",
            "",
            '- workerNodes: "&lt;3" is no number',
            String.raw`- a\_b: \*`,
            "",
            "and another",
        ];
        assert.ok(comment.endsWith(`nothing happens**\n\n${lines.join("\n")}\n`), comment);
    });

    it("marks what cannot be undone", () => {
        const happens = [{ ...happening, isFinal: true, noticed: "its pods move" }];

        assert.match(
            markdown({ ...nothing, happens }),
            /^1\. worker-1: it is drained \*\*CANNOT BE UNDONE\*\*<br>its/m,
        );
    });

    it("collapses diffs of more than 25 lines in total", () => {
        const ofLines = (count: number) =>
            markdown({
                ...nothing,
                documents: [{ document: "a", nodes: ["worker-1"], diff: Array<string>(count).fill("+a") }],
            });

        assert.match(ofLines(25), /^<details open>/m);
        assert.match(ofLines(26), /^<details>/m);
    });
});
