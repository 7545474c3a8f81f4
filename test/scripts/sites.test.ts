import assert from "node:assert/strict";
import { type ScriptFolder, scriptFolder } from "../support/scriptFolder";

const checksums = "https://get.pulumi.com/releases/sdk/pulumi-3.259.0-checksums.txt";
const untrusted = 'echo "curl: (60) SSL certificate problem: self-signed certificate" >&2; exit 60';

describe("where software comes from", () => {
    let folder: ScriptFolder;

    beforeEach(() => {
        folder = scriptFolder();
    });

    afterEach(() => {
        folder.remove();
    });

    it("is the vendors' sites when they have the files that will be fetched", () => {
        folder.stub("curl", "");

        assert.equal(
            choose().stderr,
            "online, get.pulumi.com and dl.k8s.io answer: official Pulumi and Kubernetes are downloaded\n",
        );
        assert.match(folder.calls("curl ")[0] ?? "", / --retry 2 /);
        assert.deepEqual(
            folder.calls("curl ").map((call) => call.split(" ").at(-1)),
            [checksums, "https://dl.k8s.io/release/stable.txt"],
        );
    });

    it("is package registries where a site is not reached, for the reason that curl has", () => {
        folder.stub("curl", untrusted);

        assert.equal(
            choose().stderr,
            "offline, https://get.pulumi.com is not reached (curl: (60) SSL certificate problem: self-signed certificate): " +
                "Pulumi and Kubernetes are built from package registries\n",
        );
    });

    it("is told of Pulumi alone where machines get Kubernetes by themselves", () => {
        folder.stub("curl", untrusted);
        folder.write("Pulumi.dev.yaml", "config:\n  pulumi-kubeadm:platform: hosts\n");

        assert.match(choose().stderr, /\): Pulumi is built from package registries\n$/);
    });

    it("is asked once where all was built before", () => {
        folder.stub("curl", untrusted);
        folder.write("cache/offline/toolchain/abc/bin/pulumi", "");
        choose();

        assert.match(folder.calls("curl ").join(), / --retry 0 /);
    });

    it("is none without Go, which is told with the reason before anything is tried", () => {
        folder.stub("curl", untrusted);
        folder.stub("go", "exit 127");

        const run = folder.bash(
            'source scripts/prepare.sh; source scripts/checks.sh; online_or_offline; check_first "$(planned_by fill_toolchain)"',
        );

        assert.equal(run.status, 1);
        assert.match(
            run.stderr,
            /^ {2}offline, https:\/\/get\.pulumi\.com is not reached \(curl: \(60\) .*\): Go 1\.26\.8 or newer is needed .* found: none\./m,
        );
    });

    function choose() {
        return folder.bash("source scripts/environment.sh; online_or_offline; say_source");
    }
});
