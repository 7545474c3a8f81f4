import assert from "node:assert/strict";
import { ecrCredentialProvider } from "../../../../components/platforms/aws/ecr";
import { Script } from "../../../../components/machine/script";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";

const folder = "/usr/local/lib/pulumi-kubeadm/credential-providers";
const program = `${folder}/ecr-credential-provider`;

/** Runs install_credential_provider on its own, without prepare.sh. */
const script = new Script("components/node/parts/credential-provider.sh", "download.sh");
const install = {
    render: (values: Parameters<Script["render"]>[0]) => `${script.render(values)}\ninstall_credential_provider\n`,
};

describe("credential-provider.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        // Each download contains its own URL, and has the pinned checksum.
        const checksum = ecrCredentialProvider.downloads[0]?.split(" ")[3] ?? "";
        node.stub(
            "curl",
            `while (($# > 1)); do [[ $1 == --output ]] && out=$2; shift; done
            echo "$1" >"$out"`,
        );
        node.stub("openssl", `echo ${checksum}`);
    });

    it("puts the plugin and its configuration where the kubelet's flags point", () => {
        const run = provide();

        assert.equal(run.stderr, "");
        assert.equal(run.stdout, "worker-1: installing ecr-credential-provider\n");
        assert.match(
            node.read(program),
            /^https:\/\/artifacts\.k8s\.io\/binaries\/cloud-provider-aws\/v1\.36\.2\/linux\/amd64\/ecr-credential-provider-linux-amd64$/m,
        );
        assert.equal(node.mode(program), "755");
        assert.match(node.read(`${folder}.yaml`), /^kind: CredentialProviderConfig$/m);
    });

    it("refuses a file that does not match the pinned checksum, even if it matches the published one", () => {
        const other = "0".repeat(64);
        node.stub("curl", `while (($# > 1)); do [[ $1 == --output ]] && out=$2; shift; done; echo ${other} >"$out"`);
        node.stub("openssl", `echo ${other}`);

        assert.match(provide().stderr, /ecr-credential-provider-linux-amd64 has checksum 0{64}, not 244b/);
    });

    it("downloads nothing if the plugin is installed", () => {
        provide();
        const before = node.calls("curl").length;

        const run = provide();

        assert.equal(run.stdout, "");
        assert.equal(node.calls("curl").length, before);
    });

    it("does nothing if the platform has no credential provider", () => {
        const run = provide("");

        assert.equal(run.stdout + run.stderr, "");
        assert.deepEqual(node.calls(), []);
    });

    function provide(name = ecrCredentialProvider.name): Run {
        return node.run(install, {
            NODE: "worker-1",
            MIRROR: "",
            MIRROR_STAYS: false,
            DOWNLOADS: ecrCredentialProvider.downloads,
            CREDENTIAL_PROVIDER: name,
            CREDENTIAL_PROVIDER_CONFIG: ecrCredentialProvider.config.trimEnd(),
        });
    }
});
