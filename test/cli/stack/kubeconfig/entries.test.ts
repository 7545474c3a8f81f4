import assert from "node:assert/strict";
import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parse } from "yaml";
import { disownEntries, putEntries, removeEntries, selectContext } from "../../../../cli/stack/kubeconfig/entries";
import { editKubeconfigs, type Paths, userKubeconfigs } from "../../../../cli/stack/kubeconfig/userFiles";

type Config = Record<"clusters" | "users" | "contexts", { name: string }[]> & { "current-context"?: string };

const theirs = `# Work
apiVersion: v1
kind: Config
preferences:
clusters:
- name: prod
  cluster:
    server: https://theirs:6443 # the old one
    insecure-skip-tls-verify: yes
users:
- name: me
  user:
    token: 0123e4
contexts:
- name: work
  context:
    cluster: prod
    user: me
`;

describe("merging into the user's kubeconfig", () => {
    let folder: string, file: string, other: string;
    const text = (path = file): string => fs.readFileSync(path, "utf8");
    const config = (path = file): Config => parse(text(path), { version: "1.1" }) as Config;
    const merge = (more = {}, paths: Paths = [file]): string =>
        editKubeconfigs(paths, (documents) => {
            const entries = { owner: "/a", name: "prod", cluster: { server: "first" }, user: { token: "t" } };
            const name = putEntries(documents, { ...entries, ...more });
            selectContext(documents, name);
            return name;
        });

    beforeEach(() => {
        folder = fs.mkdtempSync(join(tmpdir(), "kubeconfig-"));
        [file, other] = [join(folder, "config"), join(folder, "other")];
    });

    afterEach(() => {
        fs.rmSync(folder, { recursive: true });
    });

    it("avoids the names of other clusters, and leaves their text as it was", () => {
        fs.writeFileSync(file, theirs);

        assert.deepEqual([merge(), merge({ owner: "/b" }), merge()], ["prod-2", "prod-3", "prod-2"]);
        editKubeconfigs([file], (documents) => {
            removeEntries(documents, "/a");
            removeEntries(documents, "/b");
        });

        assert.equal(text(), theirs);
    });

    for (const [title, content, others] of [
        ["an empty file", "", 0],
        ["only a comment", "# none yet", 0],
        ["kubectl's empty config", 'clusters: null\ncontexts: []\ncurrent-context: ""\nkind: Config\nusers:\n', 0],
        ["a BOM and CRLF", `\uFEFF${theirs.replaceAll("\n", "\r\n")}`, 1],
        ["UTF-16", Buffer.from(`\uFEFF${theirs}`, "utf16le"), 1],
        ["JSON", JSON.stringify(parse(theirs)), 1],
    ] as const) {
        it(`reads ${title}`, () => {
            fs.writeFileSync(file, content);

            merge({ name: "no" });

            const { clusters, users, contexts, "current-context": current } = config();
            assert.deepEqual(
                [...[clusters, users, contexts].map((list) => list[others]?.name), current],
                Array(4).fill("no"),
            );
        });
    }

    for (const content of ["a: [", "hello", "kind: Pod", "clusters: {a: b}", `${theirs}---\n${theirs}`]) {
        it(`refuses ${JSON.stringify(content.slice(0, 20))}`, () => {
            fs.writeFileSync(file, content);

            assert.throws(merge, /config is not a valid kubeconfig/);
            assert.equal(text(), content);
        });
    }

    it("updates its entries in their file, and keeps the context's new name and namespace", () => {
        merge({}, [other]);
        fs.writeFileSync(
            other,
            text(other).replace("name: prod\n  context:", "name: mine\n  context:\n    namespace: web"),
        );

        merge({ cluster: { server: "second" } }, [file, other]);

        assert.deepEqual(config(), { apiVersion: "v1", kind: "Config", "current-context": "mine" });
        assert.match(text(other), /server: second[^]*namespace: web/);
    });

    it("does not shadow an entry of a later file, or replace one that it has disowned", () => {
        merge({}, [other]);
        editKubeconfigs([other], (documents) => {
            disownEntries(documents, "/a");
        });

        assert.equal(merge({}, [file, other]), "prod-2");
    });

    it("creates a private file, and keeps links and modes", () => {
        fs.symlinkSync("other", file);
        merge();
        assert.equal(fs.statSync(other).mode & 0o777, 0o600);
        fs.chmodSync(other, 0o660);

        merge({ owner: "/b" });

        assert.deepEqual([fs.readlinkSync(file), fs.statSync(other).mode & 0o777], ["other", 0o660]);
        assert.deepEqual(fs.readdirSync(folder), ["config", "other"]);
    });

    it("respects kubectl's lock", () => {
        fs.writeFileSync(`${file}.lock`, "");

        assert.throws(merge, /config\.lock/);
        assert.deepEqual(fs.readdirSync(folder), ["config.lock"]);
    });

    it("chooses the first existing file of KUBECONFIG, or else the last", () => {
        assert.deepEqual(userKubeconfigs(`:${file}:${other}:`), [other]);
        fs.writeFileSync(file, "");
        assert.deepEqual(userKubeconfigs(`/dev/null:${other}:${file}:${file}`), [file]);
    });
});
