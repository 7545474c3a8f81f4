import assert from "node:assert/strict";
import { withManualPaths } from "../../base/manual";

describe("a page that a message cites", () => {
    for (const [title, root, expected] of [
        ["a clone", "/a", "docs"],
        ["the project's package", "/a/node_modules/p", "node_modules/p/docs"],
        ["a package elsewhere", "/ab/node_modules/p", "/ab/node_modules/p/docs"],
    ] as const) {
        it(`has its path in ${title}, even if the message is adapted twice`, () => {
            const adapt = (text: string): string => withManualPaths(text, { root, from: "/a" });

            assert.equal(
                adapt(adapt("see docs/hosts.md (docs/tasks/state.md#a), not https://b/docs/c.md")),
                `see ${expected}/hosts.md (${expected}/tasks/state.md#a), not https://b/docs/c.md`,
            );
        });
    }
});
