import assert from "node:assert/strict";
import { packageRoot } from "../../base/packageRoot";
import { sourceFiles } from "../../scripts/release/tarball";
import { anchorsIn, citationsIn, exists, files, linksOf, pages, type Target, textOf, userPages } from "./pages";

/** Each target that is not `among` the files, with the file that points to it. */
function broken(from: readonly string[], targetsOf: (file: string) => Target[], among = files): string[] {
    const targets = from.flatMap((file) => targetsOf(file).map((target) => ({ file, ...target })));
    assert.ok(targets.length > 20, `found only ${targets.length}`);
    return targets
        .filter((target) => !exists(target, among))
        .map(({ file, path, anchor }) => `${file}: ${path}#${anchor}`);
}

const sources = files.filter((file) => /\.(ts|js|sh|yaml)$/.test(file) && !file.startsWith("test/"));

describe("the manual", () => {
    it("has no broken link or anchor", () => {
        assert.deepEqual(broken(pages, linksOf), []);
    });

    it("has every page and section that the source cites", () => {
        assert.deepEqual(
            broken(sources, (file) => citationsIn(textOf(file))),
            [],
        );
    });

    it("lists every page for users in its contents", () => {
        const listed = ["README.md", "docs/README.md", ...linksOf("docs/README.md").map(({ path }) => path)];

        assert.deepEqual(
            userPages.filter((page) => !listed.includes(page)),
            [],
        );
    });
});

describe("the package", () => {
    let packed: string[];

    before(() => {
        packed = sourceFiles(packageRoot);
    });

    it("has the pages for users, and none for contributors", () => {
        assert.deepEqual(
            userPages.filter((page) => !packed.includes(page)),
            [],
        );
        assert.deepEqual(
            packed.filter((file) => /contributing/i.test(file)),
            [],
        );
    });

    it("has everything else that those pages link to", () => {
        const forUsers = (page: string): Target[] => linksOf(page).filter(({ path }) => !/contributing/i.test(path));

        assert.deepEqual(broken(userPages, forUsers, packed), []);
    });

    it("has every page and section that a message cites", () => {
        const shipped = sources.filter((file) => packed.includes(file) && !file.startsWith("scripts/release/"));
        const inMessages = (file: string): Target[] =>
            citationsIn(textOf(file).replaceAll(/^ *(\/?\*|\/\/|#).*/gm, ""));

        assert.deepEqual(broken(shipped, inMessages, packed), []);
    });
});

describe("the check of links", () => {
    const ports = { path: "docs/hosts.md", anchor: "ports" };

    for (const text of ["[a](hosts.md#ports)", "[`a`\nb](#ports)", "![a](../docs/hosts.md#ports)", "[a]: #ports"]) {
        it(`finds the link ${JSON.stringify(text)}`, () => {
            assert.deepEqual(linksOf("docs/hosts.md", text), [ports]);
        });
    }

    for (const text of ["docs/hosts.md#ports", '(docs/hosts.md, "Ports")', '"see \\"Ports\\" in docs/hosts.md"']) {
        it(`finds the citation ${text}`, () => {
            assert.deepEqual(citationsIn(text), [ports]);
        });
    }

    it("takes no comment in a code block for a heading", () => {
        assert.deepEqual(anchorsIn('## 1. Run `up`\n```sh\n# no\n```\n<a id="key"></a>'), ["1-run-up", "key"]);
    });

    it("notices a missing page or section", () => {
        const targets = [ports, { ...ports, anchor: "port" }, { path: "docs/host", anchor: "" }];

        assert.deepEqual(
            targets.map((target) => exists(target)),
            [true, false, false],
        );
    });
});
