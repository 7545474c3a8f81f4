import assert from "node:assert/strict";
import { publishCommands } from "../../../scripts/release/publishCommands";
import { candidate } from "../../support/candidate";

const push = "git push origin v1.2.0";
const page = "# put a.tgz and a.md on the release page of v1.2.0";

describe("the commands that publish a release", () => {
    for (const { title, given, expected } of [
        {
            title: "tag the commit that was checked",
            given: { taggedCommit: undefined },
            expected: ["git tag --annotate --cleanup=whitespace --file a.md v1.2.0 aaaaaaaaaaaa", push, page],
        },
        {
            title: "ask for a remote where there is none",
            given: { remote: undefined },
            expected: ["# this clone has no remote; add one with: git remote add origin URL", push, page],
        },
        {
            title: "create a release on GitLab",
            given: { remote: { name: "work", url: "https://me:token@gitlab.example.com/cluster.git" } },
            expected: ["git push work v1.2.0", "glab release create v1.2.0 a.tgz --notes-file a.md"],
        },
        {
            title: "publish a non-private package to npm",
            given: { isPrivate: false },
            expected: [push, page, "npm publish ./a.tgz"],
        },
        {
            title: "mark a release candidate as a prerelease on GitHub and npm",
            given: {
                version: "1.2.0-rc.1",
                isPrivate: false,
                remote: { name: "origin", url: "git@github.example.com:a/b" },
            },
            expected: [
                "git push origin v1.2.0-rc.1",
                "gh release create v1.2.0-rc.1 a.tgz --notes-file a.md --verify-tag --prerelease",
                "npm publish ./a.tgz --tag next",
            ],
        },
    ]) {
        it(title, () => {
            const tagged = candidate({ taggedCommit: "a".repeat(40) });

            assert.deepEqual(publishCommands({ ...tagged, ...given }, { tarball: "a.tgz", notes: "a.md" }), expected);
        });
    }
});
