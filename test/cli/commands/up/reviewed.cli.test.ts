import assert from "node:assert/strict";
import type { Review } from "../../../../cli/review/review";
import type { ScriptFolder } from "../../../support/scriptFolder";
import { config, equippedFolder, theirs } from "../../../support/userBackend";

const pulumi = `
case " $* " in
" version ") echo v3.259.0 ;;
*" preview "*) cat "$FOLDER/preview" ;;
*" stack export "*) cat "$FOLDER/export" ;;
*" stack output "*) echo '{}' ;;
esac`;

describe("npm start -- --reviewed", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = equippedFolder(pulumi);
        folder.write("Pulumi.dev.yaml", config);
        folder.write("export", stateWith("first seed"));
        folder.write("preview", previewOf("worker-3", "secret one"));
        assert.equal(folder.bash("pulumi-kubeadm review --save reviewed.json", theirs).status, 0);
    });

    afterEach(() => {
        folder.remove();
    });

    it("updates the cluster if the update matches the review", () => {
        const run = start("--reviewed reviewed.json");

        assert.equal(run.status, 0, run.stderr);
        assert.equal(updates().length, 1);
    });

    it("refuses an update that differs, and reports the differences", () => {
        folder.write("preview", previewOf("worker-4", "secret one"));

        const run = start("--reviewed=reviewed.json");

        assert.equal(run.status, 1);
        assert.match(
            run.stderr,
            /^the update differs from the saved review, and nothing was done:\n- worker-3: joins the cluster\n\+ worker-4: joins the cluster\n/m,
        );
        assert.deepEqual(updates(), []);
    });

    it("detects a changed secret without printing it", () => {
        folder.write("preview", previewOf("worker-3", "secret two"));

        const run = start("--reviewed reviewed.json");

        assert.equal(run.status, 1);
        assert.match(run.stderr, /^~ worker-3: same operations as in the saved review, but a secret or /m);
        assert.doesNotMatch(run.stdout + run.stderr + folder.read("reviewed.json"), /secret (one|two)/);
        assert.deepEqual(updates(), []);
    });

    it("gets the key of the checksums from the state, and does not save it", () => {
        folder.write("export", stateWith("second seed"));

        const run = folder.bash("pulumi-kubeadm review --json", theirs);

        const [before, after] = [folder.read("reviewed.json"), run.stdout].map((json) => JSON.parse(json) as Review);
        assert.notDeepEqual(after?.checksums, before?.checksums);
        assert.deepEqual({ ...after, checksums: {} }, { ...before, checksums: {} });
    });

    it("refuses an update whose review had errors", () => {
        folder.write("preview", JSON.stringify({ diagnostics: [{ severity: "error", message: "no" }] }, null, 4));
        assert.equal(folder.bash("pulumi-kubeadm review --save reviewed.json", theirs).status, 1);

        const run = start("--reviewed reviewed.json");

        assert.equal(run.status, 1);
        assert.match(
            run.stderr,
            /^the preview still fails with the errors listed in the saved review, and nothing was done:/m,
        );
        assert.deepEqual(updates(), []);
    });

    const mistakes = [
        {
            options: "--reviewed",
            expected: "error: option '--reviewed <file>' argument missing\nUse --help for the options and examples.\n",
        },
        {
            options: "--reviewed nowhere.json",
            expected: "--reviewed: nowhere.json cannot be read; create it with npm run review -- --save FILE\n",
        },
        {
            options: "--reviewed reviewed.json --target x",
            expected: "--target cannot be combined with --reviewed: it could alter the reviewed update\n",
        },
    ];
    mistakes.forEach(({ options, expected }) => {
        it(`reports a usage error before it does anything: ${options}`, () => {
            const before = folder.calls("").length;

            const run = start(options);

            assert.equal(run.status, 1);
            assert.equal(run.stderr, expected);
            assert.equal(folder.calls("").length, before);
        });
    });

    function start(options: string) {
        return folder.bash(`pulumi-kubeadm up ${options}`, theirs);
    }

    function updates(): string[] {
        return folder.calls(`pulumi --cwd ${folder.path} up`);
    }
});

/** What the engine prints: its preview, then its plan. */
function previewOf(node: string, secret: string): string {
    const urn = `urn:pulumi:dev::pulumi-kubeadm::kubeadm:index:Node::${node}`;
    const preview = { steps: [{ op: "create", urn }] };
    const plan = {
        resourcePlans: { [urn]: { goal: { inputDiff: { adds: { stdin: asSecret(secret) } } }, steps: ["create"] } },
    };
    return [preview, plan].map((part) => `${JSON.stringify(part, undefined, 4)}\n`).join("");
}

/** The export of a stack whose cluster has this encryption seed. */
function stateWith(seed: string): string {
    const type = "random:index/randomPassword:RandomPassword";
    const urn = `urn:pulumi:dev::pulumi-kubeadm::kubeadm:index:Pki$${type}::dev-pki-encryption-seed`;
    return JSON.stringify({ deployment: { resources: [{ urn, type, outputs: { result: asSecret(seed) } }] } });
}

function asSecret(text: string): object {
    return { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", plaintext: JSON.stringify(text) };
}
