import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { type ScriptFolder, scriptFolder } from "../../../support/scriptFolder";

describe("pulumi-kubeadm prepare", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
        folder.stub("ssh-agent", "");
        folder.stub("docker", "");
        for (const script of [
            "offline/build-toolchain.sh",
            "offline/build-mirror.sh",
            "offline/build-addon.sh",
            "scripts/machine-image.sh",
        ]) {
            const record = `[[ -n $ONLY_PLAN ]] || echo "ran ${script} $*" >>"$FOLDER/calls"`;
            folder.write(script, `${record}\necho "$FOLDER/built/bin"\n`);
        }
        folder.write("built/plugins/resource-command/pulumi-resource-command", "");
    });

    afterEach(() => {
        folder.remove();
    });

    it("runs a program with the toolchain and its plugins, and returns its exit code", () => {
        const program = `sh -c 'echo "$PULUMI_KUBEADM_SOURCE $PATH"; exit 7'`;

        const run = folder.bash(`pulumi-kubeadm prepare --offline --plugins-on-path -- ${program}`);

        assert.equal(run.status, 7, run.stderr);
        assert.match(run.stdout, /^offline \S+\/built\/plugins\/resource-command:\S+\/built\/bin:/);
    });

    it("prepares the versions that a day-two scenario starts from, and passes mocha its arguments", () => {
        folder.write("test/e2e/scenarios/dayTwo/upgrade.ts", 'const from = "1.36.4";\n');
        folder.stub("npx", "");

        const run = folder.bash("scripts/test-day2.sh upgrade --offline");

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(folder.calls("ran offline/build-mirror.sh "), [defaultKubernetes, "1.36.4"]);
        assert.match(folder.calls("npx ").join(), /^mocha --no-config .* test\/e2e\/scenarios\/dayTwo\/upgrade\.ts$/);
    });

    it("refuses an unknown scenario before it prepares anything", () => {
        const run = folder.bash("scripts/test-day2.sh upgrde --offline");

        assert.equal(run.status, 2);
        assert.match(run.stderr, /^unknown scenario or group upgrde; .*--list/);
        assert.deepEqual(folder.calls("ran offline/build-mirror.sh "), []);
    });

    it("builds the stack's addons before the machines' image store, and lists their software", () => {
        folder.write("Pulumi.dev.yaml", "config: { ingress: traefik }\n");

        const run = folder.bash(
            "pulumi-kubeadm prepare --offline; pulumi-kubeadm prepare --list-software amd64 --addons",
        );

        assert.deepEqual(folder.calls("ran ").slice(-2), [
            "offline/build-addon.sh traefik",
            "scripts/machine-image.sh ",
        ]);
        assert.match(run.stdout, /^(image docker.io\/library\/traefik:\S+\n){2}$/);
    });

    it("does not run the program after a failed build", () => {
        folder.write("offline/build-mirror.sh", "echo 'the disk is full' >&2; exit 3\n");

        const run = folder.bash("pulumi-kubeadm prepare --offline -- echo ran");

        assert.deepEqual([run.status, run.stdout], [1, ""]);
        assert.match(run.stderr, /\nthe disk is full\n$/);
    });
});
