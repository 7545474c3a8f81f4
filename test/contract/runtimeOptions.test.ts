import assert from "node:assert/strict";
import { NodeProject } from "./support/nodeProject";
import { requireEngine } from "./support/requireEngine";

const program = 'exports.seen = `ts-node: ${".ts" in require.extensions}, stack frames: ${Error.stackTraceLimit}`;';

describe("the language host for Node", () => {
    let project: NodeProject;

    before(function () {
        requireEngine(this);
    });

    afterEach(() => {
        project.remove();
    });

    for (const [title, runtime, expected] of [
        ["loads ts-node by default", "nodejs", /ts-node: true/],
        [
            "follows the runtime options in Pulumi.yaml",
            { name: "nodejs", options: { typescript: false, nodeargs: "--stack-trace-limit=7" } },
            /ts-node: false, stack frames: 7/,
        ],
    ] as const) {
        it(title, () => {
            project = new NodeProject(runtime);

            const { status, output } = project.preview(program);

            assert.equal(status, 0, output);
            assert.match(output, expected);
        });
    }
});
