import assert from "node:assert/strict";
import { type FakeNode, fakeNode } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const join = programScript("join", "etcdctl");
const values = {
    NODE: "worker-1",
    ADDRESS: "10.0.0.101",
    ENDPOINT: "127.0.0.1:1",
    HAS_ETCD: false,
    CONFIG: "kind: JoinConfiguration",
    FILE_PATHS: [],
    FILE_MODES: [],
    FILE_CONTENTS: [],
    DIRECT: ["api.example.com"],
};

/** The output of kubeadm's failed system check, with errors of k8s.io/system-validators 1.12. */
function systemCheck(...errors: string[]): string {
    return [
        "[preflight] Some fatal errors occurred:",
        ...errors.map((error) => `\t[ERROR SystemVerification]: ${error}`),
        "[preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`",
        "error: error execution phase preflight: preflight checks failed",
    ].join("\n");
}

const noKernelConfig =
    'failed to parse kernel config: unable to load kernel module: "configs", output: "modprobe: FATAL: Module configs not found in directory /lib/modules/6.12.57+deb13-amd64\\n", err: exit status 1';

/** Shortened output of kubeadm 1.37 and the kubelet, and the cause that is reported for it. */
const failures: readonly { readonly title: string; readonly log: string; readonly cause: string }[] = [
    {
        title: "another cluster answers",
        log: 'error: error execution phase preflight: couldn\'t validate the identity of the API Server: cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "sha256:00" are pinned',
        cause: "the endpoint has a certificate from another CA",
    },
    {
        title: "an unrelated TLS server answers",
        log: 'error: could not bootstrap the admin user: Get "https://10.0.0.5:6443/api": tls: failed to verify certificate: x509: certificate signed by unknown authority',
        cause: "the endpoint has a certificate from another CA",
    },
    {
        title: "the token has expired",
        log: 'error: error execution phase preflight: couldn\'t validate the identity of the API Server: token id "abcdef" is invalid for this cluster or it has expired. Use "kubeadm token create" on the control-plane node to create a new valid token',
        cause: "the bootstrap token is no longer valid",
    },
    {
        title: "the token never existed",
        log: "error: error execution phase preflight: couldn't validate the identity of the API Server: could not find a JWS signature in the cluster-info ConfigMap for token ID",
        cause: "the bootstrap token is no longer valid",
    },
    {
        title: "the clock is behind",
        log: "error: tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2020-01-01T00:00:00Z is before 2026-01-01T00:00:00Z",
        cause: "the clock is wrong",
    },
    {
        title: "a port is in use",
        log: "[preflight] Some fatal errors occurred:\n\t[ERROR Port-10250]: Port 10250 is in use",
        cause: "a Kubernetes port is in use",
    },
    {
        title: "the disk is full",
        log: "error: error execution phase certs: write /etc/kubernetes/pki/apiserver.crt: no space left on device",
        cause: "the disk is full",
    },
    {
        title: "a preflight check without a cause of its own fails",
        log: "[preflight] Some fatal errors occurred:\n\t[ERROR FileExisting-mount]: mount not found in system path",
        cause: "a preflight check of kubeadm failed",
    },
    {
        title: "an image is missing",
        log: "[preflight] Some fatal errors occurred:\n\t[ERROR ImagePull]: failed to pull image registry.k8s.io/etcd:3.7.0-0: not found",
        cause: "an image could not be pulled",
    },
    {
        title: "the registry's certificate is signed by an unknown CA",
        log: 'error: failed to pull image "registry.k8s.io/etcd:3.7.0-0": failed to do request: Head "https://mirror.example/v2/etcd/manifests/3.7.0-0": tls: failed to verify certificate: x509: certificate signed by unknown authority',
        cause: "an image could not be pulled",
    },
    {
        title: "the kubelet rejects cgroup v1",
        log: "kubelet is configured to not run on a host using cgroup v1. cgroup v1 support is unsupported and will be removed in a future release",
        cause: "the cgroup setup is not supported",
    },
    {
        title: "a cgroup controller is missing",
        log: systemCheck("missing required cgroups: memory"),
        cause: "a required cgroup controller is disabled",
    },
    {
        title: "the kernel lacks an option",
        log: systemCheck("unexpected kernel config: CONFIG_NETFILTER_XT_TARGET_REDIRECT"),
        cause: "the kernel lacks a required option",
    },
    {
        title: "the system check fails for another reason",
        log: systemCheck("couldn't get kubelet version: exit status 127"),
        cause: "kubeadm's system check failed",
    },
    {
        title: "swap is enabled again",
        log: "running with swap on is not supported, please disable swap or set --fail-swap-on flag to false",
        cause: "swap is on",
    },
    {
        title: "the version skew is unsupported",
        log: "\t[ERROR KubeletVersion]: the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster.",
        cause: "kubeadm and the cluster differ in version",
    },
    {
        title: "etcd refuses the new member",
        log: "error: error execution phase etcd-join: error creating local etcd static pod manifest file: etcdserver: unhealthy cluster",
        cause: "etcd refused the member",
    },
    {
        title: "nothing listens at the endpoint",
        log: 'error: couldn\'t validate the identity of the API Server: Get "https://10.0.0.5:6443/api": dial tcp 10.0.0.5:6443: connect: connection refused',
        cause: "the endpoint refused the connection",
    },
    {
        title: "the connection to the endpoint times out",
        log: 'error: couldn\'t validate the identity of the API Server: Get "https://10.0.0.5:6443/api": dial tcp 10.0.0.5:6443: i/o timeout',
        cause: "a request timed out",
    },
    {
        title: "the kubelet does not start",
        log: `[kubelet-check] The kubelet is not healthy after 4m0.0s
Unfortunately, an error has occurred, likely caused by:
	- The kubelet is not running
	- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)
error: error execution phase kubelet-start: failed while waiting for the kubelet to start: The HTTP call equal to 'curl -sSL http://127.0.0.1:10248/healthz' returned error: dial tcp 127.0.0.1:10248: connect: connection refused`,
        cause: "the kubelet is not running",
    },
];

describe("a failed kubeadm run", () => {
    failures.forEach(({ title, log, cause }) => {
        it(`is explained when ${title}`, () => {
            const run = failingKubeadm(log).run(join, values);

            assert.equal(run.status, 97);
            assert.match(run.stderr, /^FAILED {2}worker-1, while: kubeadm join$/m);
            assert.match(run.stderr, new RegExp(`^  cause:   ${cause}$`, "m"));
            assert.match(run.stderr, /^ {2}repair: {2}\S+/m);
        });
    });

    it("shows kubeadm's own last errors", () => {
        const run = failingKubeadm("[preflight] Running\nerror: the first line\nTo see the stack trace").run(
            join,
            values,
        );

        assert.match(run.stderr, /^ {2}seen: {4}error: the first line$/m);
    });

    it("is reported with its log and the kubelet's when the cause is not a known one", () => {
        const node = failingKubeadm("panic: runtime error");
        node.stub("journalctl", "echo kubelet exited");

        const run = node.run(join, values);

        assert.match(run.stderr, /^ {2}seen: {4}kubeadm failed\n {2}cause: {3}unknown$/m);
        assert.match(run.stderr, /^ {4}panic: runtime error\n {4}kubelet exited$/m);
        assert.equal(run.stderr.match(/FAILED/g)?.length, 1);
    });

    it("is not explained by a warning", () => {
        const warning = "\t[WARNING SystemVerification]: cgroups v1 support is deprecated and will be removed";

        const run = failingKubeadm(`${warning}\nerror: dial tcp 10.0.0.5:6443: connect: connection refused`).run(
            join,
            values,
        );

        assert.match(run.stderr, /^ {2}cause: {3}the endpoint refused the connection$/m);
    });

    const busy =
        "\t[ERROR CRI]: container runtime is not running: rpc error: code = DeadlineExceeded desc = context deadline exceeded";

    it("is tried again when containerd was too busy to answer", () => {
        const node = fakeNode();
        node.stub("kubeadm", `[[ -e $LOG/tried ]] || { touch "$LOG/tried"; echo "${busy}"; exit 1; }`);

        assert.equal(node.run(join, values).status, 0);
        assert.equal(node.calls("kubeadm join").length, 2);
    });

    it("is explained when containerd never answers", () => {
        const node = failingKubeadm(busy);

        assert.match(node.run(join, values).stderr, /^ {2}cause: {3}containerd does not answer$/m);
        assert.equal(node.calls("kubeadm join").length, 3);
    });

    it("does not mark the machine as a member", () => {
        const node = failingKubeadm("error: no");

        node.run(join, values);

        assert.equal(node.exists("/etc/kubernetes/pulumi-kubeadm/member"), false);
    });
});

describe("kubeadm's system check on cgroup v2", () => {
    const ignored = "--ignore-preflight-errors=SystemVerification";

    /** Like kubeadm, reports the errors unless they are ignored, and then runs `rest`. */
    function failingCheck(errors: readonly string[], rest = ""): FakeNode {
        const node = fakeNode();
        node.write("/etc/kubeadm-says", `${systemCheck(...errors)}\n`);
        node.stub(
            "kubeadm",
            `[[ $line == *${ignored}* ]] || { cat '${node.path("/etc/kubeadm-says")}'; exit 1; }\n${rest}`,
        );
        return node;
    }

    for (const [when, error] of Object.entries({
        "the module configs does not exist": noKernelConfig,
        "modprobe is missing":
            'failed to parse kernel config: unable to load kernel module: "configs", output: "", err: exec: "modprobe": executable file not found in $PATH',
        "no file has the configuration":
            "failed to parse kernel config: no config path in [/proc/config.gz] is available",
    })) {
        it(`is ignored in a second run if ${when}`, () => {
            const node = failingCheck([error]);

            assert.equal(node.run(join, values).status, 0);
            assert.deepEqual(
                node.calls("kubeadm join").map((call) => call.includes(ignored)),
                [false, true],
            );
        });
    }

    it("is not ignored if it has another error too, which is shown", () => {
        const node = failingCheck([noKernelConfig, "missing required cgroups: cpuset memory"]);

        const { status, stderr } = node.run(join, values);

        assert.deepEqual([status, node.calls("kubeadm join").length], [97, 1]);
        assert.match(stderr, /^ {2}seen: .*missing required cgroups: cpuset memory/m);
        assert.doesNotMatch(stderr, /allowCgroupV1/);
    });

    it("is not blamed for a failure of the second run", () => {
        const node = failingCheck([noKernelConfig], "echo 'error: dial tcp: connect: connection refused'; exit 1");

        assert.match(node.run(join, values).stderr, /^ {2}cause: .*refused the connection$/m);
    });

    it("is ignored only once", () => {
        const node = failingKubeadm(systemCheck(noKernelConfig));

        assert.deepEqual([node.run(join, values).status, node.calls("kubeadm join").length], [97, 2]);
    });
});

describe("the files for kubeadm", () => {
    it("are written under /etc/kubernetes with their modes", () => {
        const node = fakeNode();

        node.run(join, {
            ...values,
            FILE_PATHS: ["pki/ca.key", "pki/ca.crt", "pulumi-kubeadm/patches/etcd+merge.yaml"],
            FILE_MODES: ["0600", "0644", "0600"],
            FILE_CONTENTS: ["the key", "the certificate\nof two lines", "the patch"],
        });

        assert.deepEqual(
            [node.read("/etc/kubernetes/pki/ca.key"), node.mode("/etc/kubernetes/pki/ca.key")],
            ["the key\n", "600"],
        );
        assert.equal(node.read("/etc/kubernetes/pki/ca.crt"), "the certificate\nof two lines\n");
        assert.equal(node.mode("/etc/kubernetes/pki/ca.crt"), "644");
        assert.equal(node.mode("/etc/kubernetes/pulumi-kubeadm/patches"), "700");
        assert.equal(node.mode("/etc/kubernetes/pulumi-kubeadm/patches/etcd+merge.yaml"), "600");
    });

    it("let the kubelet run on cgroup v1 where the machine has it", () => {
        const node = fakeNode();
        node.stub("stat", "echo tmpfs");

        node.run(join, values);

        const patch = "/etc/kubernetes/pulumi-kubeadm/patches/kubeletconfiguration9+strategic.yaml";
        assert.equal(node.read(patch), "failCgroupV1: false\n");
        assert.deepEqual(node.calls("kubeadm"), [
            "kubeadm join --ignore-preflight-errors=SystemVerification --config FILE",
        ]);
    });

    it("include no cgroup patch on cgroup v2", () => {
        const node = fakeNode();

        node.run(join, values);

        assert.deepEqual(
            Object.keys(node.files()).filter((file) => file.includes("/patches/")),
            [],
        );
        assert.deepEqual(node.calls("kubeadm"), ["kubeadm join --ignore-preflight-errors= --config FILE"]);
    });
});

function failingKubeadm(log: string): FakeNode {
    const node = fakeNode();
    node.write("/etc/kubeadm-says", `${log}\n`);
    node.stub("kubeadm", `cat '${node.path("/etc/kubeadm-says")}'; exit 1`);
    return node;
}
