import assert from "node:assert/strict";
import { Script } from "../../../../components/machine/script";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";

const folder = "/etc/containerd/certs.d";
const mark = "# Written by pulumi-kubeadm.";
const mirror = '[host."https://mirror.example.com"]';
const script = new Script("components/node/parts/containerd.sh", "registry-mirror.sh", "containerd-settings.sh");

describe("registry mirrors", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
    });

    it("are written to one hosts.toml per registry", () => {
        assert.equal(place({ "docker.io": mirror, "registry.example.com:5000": "" }).stderr, "");

        assert.deepEqual(filesOf(node), {
            [`${folder}/docker.io/hosts.toml`]: `${mark}\n\n${mirror}\n`,
            [`${folder}/registry.example.com:5000/hosts.toml`]: `${mark}\n\n\n`,
        });
        assert.equal(node.mode(`${folder}/docker.io/hosts.toml`), "644");
    });

    it("are deleted when no longer configured, while unmanaged files are kept", () => {
        place({ "docker.io": mirror, "quay.io": mirror, "ghcr.io": mirror });
        node.write(`${folder}/quay.io/ca.crt`, "the CA");
        node.write(`${folder}/example.com/hosts.toml`, "server = 'https://example.com'");

        assert.equal(place({ "ghcr.io": mirror }).stderr, "");

        assert.deepEqual(Object.keys(filesOf(node)).sort(), [
            `${folder}/example.com/hosts.toml`,
            `${folder}/ghcr.io/hosts.toml`,
            `${folder}/quay.io/ca.crt`,
        ]);
        assert.equal(node.exists(`${folder}/docker.io`), false);
    });

    it("do not overwrite an unmanaged hosts.toml", () => {
        node.write(`${folder}/docker.io/hosts.toml`, "server = 'https://example.com'");

        const run = place({ "docker.io": mirror });

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}\S+\/docker\.io\/hosts\.toml already exists\n/);
        assert.match(run.stderr, /repair: {2}remove docker\.io from registryMirrors, or delete the file\n/);
        assert.equal(node.read(`${folder}/docker.io/hosts.toml`), "server = 'https://example.com'");
    });

    function place(mirrors: Readonly<Record<string, string>>): Run {
        return node.run(
            { render: (values) => `${script.render(values)}\nplace_registry_mirrors\n` },
            {
                NODE: "worker-1",
                PAUSE_IMAGE: "registry.k8s.io/pause:3.10.2",
                CONTAINERD_SETTINGS: [],
                CONTAINERD_ENVIRONMENT: "",
                REGISTRIES: Object.keys(mirrors),
                REGISTRY_HOSTS: Object.values(mirrors),
            },
        );
    }
});

function filesOf(node: FakeNode): Record<string, string> {
    return Object.fromEntries(Object.entries(node.files()).filter(([file]) => file.startsWith(folder)));
}
