import assert from "node:assert/strict";
import { releaseProblems } from "../../../scripts/release/releaseProblems";
import { candidate } from "../../support/candidate";

const whole = ["LICENSE", "README.md", "base/names.ts", "base/ports.ts", "config.ts"];

describe("a release", () => {
    for (const { title, given } of [
        { title: "as the first one", given: {} },
        {
            title: "without a folder that package.json excludes",
            given: { promised: ["base", "!base/notes"], tracked: [...whole, "base/notes/a.md"] },
        },
        { title: "after older ones", given: { version: "1.10.0", earlierTags: ["v1.9.0", "v0.20.0"] } },
        { title: "after its candidate", given: { earlierTags: ["v1.2.0-rc.1"] } },
        { title: "as a candidate after a beta", given: { version: "1.2.0-rc.1", earlierTags: ["v1.2.0-beta.2"] } },
        { title: "alongside tags that are not versions", given: { earlierTags: ["vendor", "r9.0.0"] } },
        { title: "again from its tag", given: { taggedCommit: "a".repeat(40), earlierTags: ["v1.2.0"] } },
    ]) {
        it(`can be made ${title}`, () => {
            assert.deepEqual(releaseProblems(candidate(given), whole), []);
        });
    }

    for (const { title, given = {}, packed = whole, expected } of [
        ...["1.2", "v1.2.0", "1.02.0", "1.2.0+5", "1.2.0-dev"].map((version) => ({
            title: `the version ${version}`,
            given: { version },
            packed: whole,
            expected: `package.json: "${version}" is not a valid release version; use the form 1.2.3 or 1.2.3-rc.1`,
        })),
        {
            title: "another version of the plugin",
            given: { otherVersions: { "plugin/package.json": "1.1.0" } },
            expected: "plugin/package.json: its version is 1.1.0; make it 1.2.0, as in package.json",
        },
        {
            title: "its tag on another commit",
            given: { taggedCommit: "b".repeat(40) },
            expected: "tag: v1.2.0 already points to commit bbbbbbb; choose a higher version",
        },
        {
            title: "an existing higher version",
            given: { earlierTags: ["v1.10.0", "v1.3.0"] },
            expected: "tag: this branch has v1.10.0 already; choose a higher version",
        },
        {
            title: "an existing later release candidate",
            given: { version: "1.2.0-rc.2", earlierTags: ["v1.2.0-rc.10"] },
            expected: "tag: this branch has v1.2.0-rc.10 already; choose a higher version",
        },
        {
            title: "changes that are not committed",
            given: { changed: ["a", "b", "c", "d", "e", "f", "g"] },
            expected: "working tree: changed files: a, b, c, d, e and 2 more; commit or discard the changes",
        },
        {
            title: "files missing in the tarball",
            packed: ["README.md", "base/names.ts"],
            expected: 'tarball: missing LICENSE, base/ports.ts, config.ts; check "files" in package.json',
        },
        {
            title: "a contributors' page or a stack in the tarball",
            packed: [...whole, "docs/contributing/steps.md", "Pulumi.dev.yaml", ".state/dev/kubeconfig"],
            expected:
                'tarball: must not contain docs/contributing/steps.md, Pulumi.dev.yaml, .state/dev/kubeconfig; check "files" in package.json',
        },
        {
            title: "a file in the tarball that git ignores",
            packed: [...whole, "base/key.pem"],
            expected: "tarball: includes files not in git: base/key.pem; commit or remove them",
        },
    ]) {
        it(`is refused with ${title}`, () => {
            assert.deepEqual(releaseProblems(candidate(given), packed), [expected]);
        });
    }

    const wanted = '"## 1.2.0 - 2026-05-04"';
    const section = "## 1.2.0 - 2026-05-01\n- Pools.\n";
    for (const [changelog, expected] of [
        ["", `the top section is not for 1.2.0; put the changes at the top, under ${wanted}`],
        [`## 1.2.0-rc.1\n${section}`, `the top section is not for 1.2.0; put the changes at the top, under ${wanted}`],
        ["## Unreleased\n- Pools.", `"## Unreleased" has entries; rename it to ${wanted}`],
        [
            `## Unreleased\n- Zones.\n${section}`,
            '"## Unreleased" has entries; move them to section 1.2.0, or raise the version in package.json',
        ],
        ["## 1.2.0\n- Pools.", `"## 1.2.0" has no valid date; write ${wanted}`],
        ["## 1.2.0 - 2026-02-30\n- Pools.", `"## 1.2.0 - 2026-02-30" has no valid date; write ${wanted}`],
        ["## 1.2.0 - 2026-05-01\n\n### Clusters\n", "1.2.0 has no entries; list the changes that users will notice"],
        [section + section, "1.2.0 has 2 sections; merge them"],
    ] as const) {
        it(`is refused with the changelog ${JSON.stringify(changelog)}`, () => {
            assert.deepEqual(releaseProblems(candidate({ changelog }), whole), [`CHANGELOG.md: ${expected}`]);
        });
    }
});
