import assert from "node:assert/strict";
import type { ScriptFolder } from "../../support/scriptFolder";
import { config, equippedFolder, theirs } from "../../support/userBackend";

const pulumi = `
case " $* " in
" version ") echo v3.259.0 ;;
*" stack output "*) echo '{}' ;;
esac`;

describe("the policies of a stack", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = equippedFolder(pulumi);
        folder.write("Pulumi.dev.yaml", `${config}  kubeadm-policy:levels: { all: advisory }\n`);
    });

    afterEach(() => {
        folder.remove();
    });

    it("are checked in previews, at the levels in the stack file", () => {
        assert.equal(run("pulumi-kubeadm pulumi preview").status, 0);

        const levels = `${folder.path}/.state/dev/policy.json`;
        assert.match(
            calls("preview")[0] ?? "",
            new RegExp(
                ` --policy-pack ${folder.path}/policy/kubeadm-policy --policy-pack-config ${levels} --stack dev `,
            ),
        );
        assert.equal(folder.read(".state/dev/policy.json"), '{"all":"advisory"}\n');
    });

    it("are checked before npm start changes anything", () => {
        assert.equal(run("pulumi-kubeadm up").status, 0);

        const [update = "", ...others] = calls("up");
        assert.deepEqual(others, []);
        assert.match(update, / --policy-pack /);
        assert.doesNotMatch(update, /--skip-preview/);
    });

    it("are replaced by an explicit --policy-pack", () => {
        assert.equal(run("pulumi-kubeadm pulumi preview --policy-pack own").status, 0);

        assert.doesNotMatch(calls("preview")[0] ?? "", /kubeadm-policy/);
    });

    it("are not checked on destroy", () => {
        assert.equal(run("pulumi-kubeadm pulumi destroy").status, 0);

        assert.doesNotMatch(calls("destroy")[0] ?? "", /policy/);
    });

    it("are refused if a rule name is misspelt", () => {
        folder.write("Pulumi.dev.yaml", `${config}  kubeadm-policy:levels: { audit-logs: advisory }\n`);

        const { status, stderr } = run("pulumi-kubeadm pulumi preview");

        assert.notEqual(status, 0);
        assert.equal(stderr, "kubeadm-policy:levels: there is no rule audit-logs; did you mean audit-log?\n");
        assert.deepEqual(calls("preview"), []);
    });

    it("are not checked if the stack file sets no levels", () => {
        folder.write("Pulumi.dev.yaml", config);

        assert.equal(run("pulumi-kubeadm up").status, 0);

        assert.match(
            calls("up")[0] ?? "",
            /^ --yes --skip-preview --suppress-outputs --suppress-progress --stack dev --skip-plugin/,
        );
    });

    function run(program: string) {
        return folder.bash(program, theirs);
    }

    function calls(command: string): string[] {
        return folder.calls(`pulumi --cwd ${folder.path} ${command}`);
    }
});
