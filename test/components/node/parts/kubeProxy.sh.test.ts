import assert from "node:assert/strict";
import { parse } from "yaml";
import { kubeProxyConfiguration } from "../../../../components/node/componentConfig";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { scriptText } from "../../../support/programScripts";
import { quote } from "../../../../components/machine/script";

const patches = "/etc/kubernetes/pulumi-kubeadm/patches";
const probe = `${patches}/kubeproxydaemonset#own+strategic.yaml`;

interface Container {
    readonly startupProbe: Probe;
    readonly livenessProbe: Probe;
}

interface Probe {
    readonly exec: { readonly command: readonly string[] };
    readonly failureThreshold: number;
}

interface Patch {
    readonly spec: { readonly template: { readonly spec: { readonly containers: readonly Container[] } } };
}

describe("the mode of kube-proxy", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("uname", "echo 6.12.1-amd64");
    });

    it("is nftables in a new cluster that supports it", () => {
        assert.equal(choose({}).stdout, "mode: nftables\n");
    });

    const without = [
        {
            title: "nft does not work",
            stubs: { nft: "exit 1" },
            reason: "the nft command does not work on this machine",
        },
        {
            title: "the kernel is too old",
            stubs: { uname: "echo 5.10.0-30-amd64" },
            reason: "nftables mode needs kernel 5.13 or newer, but this machine runs 5.10.0-30-amd64",
        },
        {
            title: "Kubernetes is older than 1.37",
            version: "1.36.4",
            reason: "nftables mode needs Kubernetes 1.37 or newer",
        },
    ];

    without.forEach(({ title, stubs = {}, version = "1.37.1", reason }) => {
        it(`is iptables if ${title}, and the reason is printed`, () => {
            Object.entries(stubs).forEach(([command, body]) => {
                node.stub(command, body);
            });

            const { stdout } = choose({ version });

            assert.equal(stdout, `control-plane-1: kube-proxy uses iptables: ${reason}\nmode: iptables\n`);
            assert.equal(node.exists(probe), false);
        });
    });

    ["nftables", "iptables"].forEach((mode) => {
        it(`stays ${mode} in an existing cluster, whatever this machine supports`, () => {
            node.write("/etc/kubernetes/pulumi-kubeadm/member");
            node.stub("kubectl", `printf 'iptables:\\n  syncPeriod: 10s\\nmode: ${mode}\\n'`);
            node.stub("nft", "exit 1");

            assert.equal(choose({}).stdout, `mode: ${mode}\n`);
        });
    });

    it("is what the configuration says", () => {
        node.stub("nft", "exit 1");

        assert.equal(choose({ mode: "nftables" }).stdout, "mode: nftables\n");
        assert.deepEqual(node.calls("nft"), []);
    });

    it("adds probes that restart kube-proxy if it loses its nftables rules, but not before it has them", () => {
        choose({});

        const [container] = (parse(node.read(probe)) as Patch).spec.template.spec.containers;
        const command = ["nft", "list", "chain", "ip", "kube-proxy", "services"];
        assert.deepEqual(container?.startupProbe.exec.command, command);
        assert.deepEqual(container.livenessProbe.exec.command, command);
        assert.equal(container.livenessProbe.failureThreshold, 1);
        assert.ok(container.startupProbe.failureThreshold > 100_000);
    });

    it("adds no probes if it is none", () => {
        choose({ mode: "none" });

        assert.equal(node.exists(probe), false);
    });

    /** Runs choose_kube_proxy_mode, then prints the configuration's mode line. */
    function choose({ mode = "auto", version = "1.37.1" }): Run {
        const values = {
            NODE: "control-plane-1",
            KUBE_PROXY_MODE: mode,
            KUBERNETES_VERSION: version,
            CONFIG: kubeProxyConfiguration("nftables", {}),
            patches_folder: patches,
            state_folder: "/etc/kubernetes/pulumi-kubeadm",
        };
        const text = [
            ...Object.entries(values).map(([name, value]) => `${name}=${quote(value)}`),
            ...["prelude.sh", "kube-proxy.sh"].map(scriptText),
            'is_member() { [[ -e "$state_folder/member" ]]; }',
            "kube_proxy_config() { kubectl; }",
            "choose_kube_proxy_mode",
            'grep ^mode <<<"$CONFIG"',
        ].join("\n");
        const run = node.run({ render: () => text }, {});
        assert.equal(run.stderr, "");
        return run;
    }
});
