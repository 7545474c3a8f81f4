import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { mkdirSync, readdirSync, utimesSync } from "node:fs";
import type { FakeNode, Run } from "../../support/fakeNode";
import { downloads, mirror, names, newMachine, prepareValues as values } from "../../support/newMachine";
import { programScript } from "../../support/programScripts";
import { nothing, withFunctions } from "../../support/withFunctions";

const prepare = programScript("prepare");
const programs = nothing(
    "install_containerd",
    "install_programs",
    "install_kubelet_unit",
    "install_etcd_programs",
    "fetch_ahead",
);
const withoutPrograms = withFunctions(programs, prepare);
const checks = withFunctions({ ...programs, ...nothing("prepare_kernel") }, prepare);

const client = "/etc/kubernetes/pki/apiserver-etcd-client.crt";

/** Otherwise systemd would activate swap that is no longer in fstab. */
const maskSwap = "systemctl mask --quiet swap.target";

describe("prepare.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = newMachine();
    });

    describe("on a new machine that meets the requirements", () => {
        let prepared: FakeNode;
        let run: Run;

        before(() => {
            prepared = newMachine();
            prepared.socket("/run/containerd/containerd.sock");
            run = prepared.run(prepare, values);
        });

        it("checks it, then prepares the kernel, containerd and Kubernetes", () => {
            assert.equal(run.stderr, "");
            assert.deepEqual(run.stdout.trim().split("\n"), [
                "control-plane-1: checking the machine",
                "control-plane-1: configuring the kernel",
                "control-plane-1: installing containerd",
                "control-plane-1: installing Kubernetes 1.37.1",
                "control-plane-1: installing etcdctl and etcdutl",
            ]);
            assert.deepEqual(prepared.calls("systemctl"), [
                maskSwap,
                "systemctl daemon-reload",
                "systemctl enable --quiet containerd",
                "systemctl restart containerd",
                "systemctl daemon-reload",
                "systemctl enable --quiet kubelet",
            ]);
        });

        it("loads kernel modules and sets sysctls, persistently", () => {
            assert.equal(prepared.read("/etc/modules-load.d/kubernetes.conf"), "overlay\nbr_netfilter\nnf_conntrack\n");
            assert.deepEqual(prepared.calls("modprobe"), ["modprobe --quiet --all overlay br_netfilter nf_conntrack"]);
            assert.match(prepared.read("/etc/sysctl.d/90-kubernetes.conf"), /^net\.ipv4\.ip_forward = 1$/m);
            assert.deepEqual(prepared.calls("sysctl").length, 1);
        });

        it("shortens the conntrack timeout for unanswered connections", () => {
            assert.match(prepared.read("/etc/sysctl.d/90-kubernetes.conf"), /_tcp_timeout_syn_sent = 5$/m);
        });

        it("turns swap off, persistently", () => {
            assert.deepEqual(prepared.calls("swapoff"), ["swapoff --all"]);
            assert.equal(
                prepared.read("/etc/fstab"),
                "/dev/sda1 / ext4 defaults 0 1\n# pulumi-kubeadm: /dev/sda2 none swap sw 0 0\n",
            );
        });

        it("configures containerd for systemd's cgroups and kubeadm's sandbox image", () => {
            const config = prepared.read("/etc/containerd/config.toml");
            assert.match(config, /^SystemdCgroup = true$/m);
            assert.match(config, /^sandbox = "registry\.k8s\.io\/pause:3\.10\.2"$/m);
        });

        it("starts containerd after D-Bus, with no process limit for containers to inherit", () => {
            const unit = prepared.read("/etc/systemd/system/containerd.service");
            assert.match(unit, /^After=.* dbus\.service$/m);
            assert.match(unit, /^LimitNPROC=infinity$/m);
        });

        it("installs only the Kubernetes binaries and etcd's tools", () => {
            const programs = Object.entries(prepared.files()).filter(([file]) => file.startsWith("/usr/local/bin/"));
            assert.deepEqual(Object.fromEntries(programs), {
                "/usr/local/bin/etcdctl": "etcdctl\n",
                "/usr/local/bin/etcdutl": "etcdutl\n",
                "/usr/local/bin/kubeadm": "kubeadm\n",
                "/usr/local/bin/kubectl": "kubectl\n",
                "/usr/local/bin/kubelet": "kubelet\n",
            });
        });

        it("overrides unattended-upgrades' shutdown delay with the kubelet's", () => {
            const folder = "/etc/systemd/logind.conf.d";
            const delays = Object.entries(prepared.files()).filter(([, text]) => text.includes("InhibitDelayMaxSec"));
            assert.deepEqual(delays, [[`${folder}/50-pulumi-kubeadm.conf`, "[Login]\nInhibitDelayMaxSec=30\n"]]);
            // The file in /etc masks the package's file in /usr/lib.
            assert.ok(prepared.exists(`${folder}/unattended-upgrades-logind-maxdelay.conf`));
        });

        it("records the installed versions, and deletes the download cache", () => {
            assert.deepEqual(
                ["kubeadm", "kubelet", "kubectl"].map((name) => prepared.read(`/usr/local/lib/pulumi-kubeadm/${name}`)),
                ["1.37.1\n", "1.37.1\n", "1.37.1\n"],
            );
            assert.equal(prepared.exists("/var/cache/pulumi-kubeadm"), false);
        });
    });

    describe("on a machine that meets the requirements", () => {
        beforeEach(() => {
            node.socket("/run/containerd/containerd.sock");
        });

        it("removes lost+found from a new etcd disk, since kubeadm requires an empty directory", () => {
            mkdirSync(node.path("/var/lib/etcd/lost+found"), { recursive: true });

            assert.equal(node.run(withoutPrograms, values).status, 0);
            assert.deepEqual(readdirSync(node.path("/var/lib/etcd")), []);
        });

        it("leaves swap on where the kubelet tolerates it", () => {
            node.run(withoutPrograms, { ...values, KEEP_SWAP: true });

            assert.deepEqual(node.calls("swapoff"), []);
            assert.deepEqual(node.calls(maskSwap), []);
            assert.match(node.read("/etc/fstab"), /^\/dev\/sda2 none swap/m);
        });

        it("imports missing images from a file:// mirror", () => {
            const images = ["registry.k8s.io/pause:3.10.2", "registry.k8s.io/kube-proxy:v1.37.1"];
            const files = [...names.map((name) => `site/${name}`), ...images.map((image) => `images/${image}.tar`)];
            const sums = files.map((file) => `${createHash("sha256").update(file).digest("hex")}  ${file}\n`);
            files.forEach((file) => {
                node.write(`/opt/mirror/${file}`, file);
            });
            node.write("/opt/mirror/SHA256SUMS", sums.join(""));
            ["bin", "sbin"].forEach((folder) => {
                node.write(`/usr/local/${folder}/others`);
            });
            node.stub("curl", `cp '${node.path("/opt/mirror/SHA256SUMS")}' '${node.path("/run/pulumi-kubeadm.sums")}'`);
            node.stub("ctr", { "images list": `echo ${images[0]}` });

            const run = node.run(prepare, { ...values, IMAGES: images, MIRROR: `file://${node.path("/opt/mirror")}` });

            assert.equal(run.status, 0, run.stderr);
            assert.match(run.stdout, /\ncontrol-plane-1: importing registry\.k8s\.io\/kube-proxy:v1\.37\.1\n/);
            assert.equal(node.calls("ctr --namespace k8s.io images import").length, 1);
        });

        it("does not restart an unchanged containerd", () => {
            node.write("/usr/local/bin/containerd", "", 0o755);
            node.run(prepare, values);
            const before = node.calls("systemctl restart").length;

            const run = node.run(prepare, values);

            assert.equal(run.status, 0, run.stderr);
            assert.equal(node.calls("systemctl restart").length, before);
        });

        it("starts a containerd that an interrupted run left installed and stopped", () => {
            node.write("/usr/local/bin/containerd", "", 0o755);
            node.run(prepare, values);
            node.stub("systemctl", { "is-active": "exit 3" });

            node.run(prepare, values);

            assert.equal(node.calls("systemctl restart").length, 2);
        });

        it("only downloads on a running node, and leaves the installation to the settle step", () => {
            ["kubelet.conf", "pulumi-kubeadm/member", "pki/ca.crt"].forEach((file) => {
                node.write(`/etc/kubernetes/${file}`, "good");
            });

            const run = node.run(prepare, values);

            assert.equal(run.stderr, "");
            assert.deepEqual(run.stdout.trim().split("\n"), [
                "control-plane-1: checking the machine",
                "control-plane-1: configuring the kernel",
                "control-plane-1: downloading binaries and images",
            ]);
            assert.deepEqual(
                Object.keys(node.files())
                    .filter((file) => file.startsWith("/var/cache/pulumi-kubeadm/"))
                    .sort(),
                names.map((name) => `/var/cache/pulumi-kubeadm/site/${name}`).sort(),
            );
            assert.deepEqual(node.calls("systemctl"), [maskSwap]);
            assert.equal(node.exists("/usr/local/bin/kubelet"), false);
            assert.equal(node.exists("/etc/containerd/config.toml"), false);
        });

        it("creates the static pod directory on a running worker", () => {
            node.write("/etc/kubernetes/kubelet.conf", "good");
            node.write("/etc/kubernetes/pulumi-kubeadm/member", "");

            node.run(withoutPrograms, { ...values, ROLE: "worker" });

            assert.equal(node.mode("/etc/kubernetes/manifests"), "700");
        });

        it("does not contact the mirror for a running node that is up to date", () => {
            node.write("/usr/local/bin/containerd", "", 0o755);
            node.run(prepare, values);
            ["kubelet.conf", "pulumi-kubeadm/member", "pki/ca.crt"].forEach((file) => {
                node.write(`/etc/kubernetes/${file}`, "good");
            });
            const before = node.calls("curl").filter((line) => line.includes(mirror));

            const run = node.run(prepare, values);

            assert.equal(run.status, 0, run.stderr);
            assert.deepEqual(
                node.calls("curl").filter((line) => line.includes(mirror)),
                before,
            );
        });

        it("installs binaries and configuration on a node that never finished joining", () => {
            node.write("/etc/kubernetes/kubelet.conf", "a kubeconfig");

            const run = node.run(prepare, values);

            assert.equal(run.status, 0, run.stderr);
            assert.equal(node.exists("/usr/local/bin/kubelet"), true);
            assert.equal(node.exists("/etc/containerd/config.toml"), true);
        });

        describe("and is a running control plane", () => {
            beforeEach(() => {
                ["kubelet.conf", "pulumi-kubeadm/member", "pki/etcd/ca.key", "pki/apiserver.crt"].forEach((file) => {
                    node.write(`/etc/kubernetes/${file}`, "good");
                });
                node.stub("kubeadm", "[[ $line != *version* ]] || echo v1.37.1");
                node.stub("openssl", {
                    checkend: `if [[ $line == *' -in '* ]]; then ! grep -q ended "\${!#}"; else ! grep -q ended; fi`,
                    dgst: 'sha256sum "${!#}"',
                    x509: "echo 'notBefore=Jan  1 00:00:00 2024 GMT'",
                });
            });

            it("leaves its certificates alone until they have expired", () => {
                node.run(withoutPrograms, values);

                assert.deepEqual(node.calls("openssl x509 -noout -checkend"), ["openssl x509 -noout -checkend 0"]);
                assert.deepEqual(node.calls("kubeadm"), []);
                assert.deepEqual(node.calls("systemctl"), [maskSwap]);
            });

            it("renews expired certificates offline, and marks all static pods for restart in the settle step", () => {
                node.write("/etc/kubernetes/pki/etcd/peer.crt", "ended");

                const run = node.run(withoutPrograms, values);

                assert.equal(run.stderr, "");
                assert.ok(run.stdout.includes("control-plane-1: renewing expired certificates\n"));
                assert.deepEqual(node.calls("kubeadm certs"), ["kubeadm certs renew all --config FILE"]);
                assert.match(node.inputs(), /^kind: ClusterConfiguration\nkubernetesVersion: v1\.37\.1$/m);
                assert.deepEqual(node.calls("systemctl"), [maskSwap, "systemctl restart kubelet"]);
                assert.equal(
                    node.read("/etc/kubernetes/pulumi-kubeadm/restart"),
                    "etcd\nkube-apiserver\nkube-controller-manager\nkube-scheduler\n",
                );
                assert.equal(node.calls("curl").filter((line) => line.endsWith("/readyz")).length, 1);
            });

            it("reports an API server that is not ready after the renewal", () => {
                node.write("/etc/kubernetes/pki/etcd/peer.crt", "ended");
                node.stub("curl", { "/readyz": "printf '[+]ping ok\\n[-]etcd failed\\n500'", "": downloads });

                const run = node.run(withoutPrograms, values);

                assert.match(
                    run.stderr,
                    /seen: {4}the API server is not ready with its new certificates: \[-\]etcd failed\n/,
                );
            });

            it("renews expired certificates with external etcd, and installs the new etcd client certificate", () => {
                node.remove("/etc/kubernetes/pki/etcd/ca.key");
                node.write("/etc/kubernetes/pki/apiserver.crt", "ended");
                node.write(client, "ended");

                const run = node.run(withoutPrograms, { ...values, ETCD_CLIENT_CERTIFICATE: "another" });

                assert.equal(run.status, 0, run.stderr);
                assert.equal(node.read(client), "another\n");
                assert.match(node.inputs(), /^kubernetesVersion: v1\.37\.1\netcd: {external: {endpoints: /m);
                assert.deepEqual(node.calls("systemctl"), [maskSwap, "systemctl restart kubelet"]);
            });

            it("leaves an unexpired etcd client certificate to the settle step", () => {
                node.remove("/etc/kubernetes/pki/etcd/ca.key");
                node.write(client, "good");

                node.run(withoutPrograms, { ...values, ETCD_CLIENT_CERTIFICATE: "another" });

                assert.equal(node.read(client), "good");
                assert.deepEqual(node.calls("kubeadm"), []);
            });
        });

        it("records which binaries it owns first, so that a half-prepared machine can be reset", () => {
            node.remove("/proc/sys/net/bridge/bridge-nf-call-iptables");

            node.run(prepare, values);

            assert.deepEqual(
                ["containerd", "kubeadm", "kubelet", "kubectl"].map((name) =>
                    node.read(`/usr/local/lib/pulumi-kubeadm/${name}`),
                ),
                ["", "", "", ""],
            );
        });

        it("reports a missing kernel module", () => {
            node.remove("/proc/sys/net/bridge/bridge-nf-call-iptables");

            assert.match(node.run(prepare, values).stderr, /seen: {4}the kernel has no br_netfilter\n/);
        });
    });

    it("reports that containerd is not running", () => {
        const run = node.run(prepare, values);

        assert.match(run.stderr, /seen: {4}containerd is not running\n/);
    });

    describe("when it checks the requirements", () => {
        it("reports all problems at once, and changes nothing", () => {
            node.remove("/run/systemd/system");
            node.write("/etc/machine-id");
            node.write("/proc/meminfo", "MemTotal:       1048576 kB\n");
            node.stub("stat", "echo tmpfs");
            node.stub("uname", "echo riscv64");
            node.stub("nproc", "echo 1");
            node.stub("df", "echo Avail; echo 100MiB");
            node.stub("ss", { ":10250": "echo 'LISTEN 0 4096 *:10250 *:* users:((\"k3s\",pid=7,fd=3))'" });
            node.unstub("openssl");
            node.write("/etc/cni/net.d/87-podman-bridge.conflist");
            node.stub("timeout", "echo 'Network is unreachable'; exit 1");

            const run = node.run(prepare, values);

            assert.equal(run.status, 97);
            assert.deepEqual(problems(run.stderr), [
                "[systemd] systemd is not running; kubelet and containerd need it",
                "[architecture] riscv64 is not supported; use x86_64 or aarch64",
                "[machine-id] /etc/machine-id is empty; run systemd-machine-id-setup",
                "[openssl] the command openssl is missing; install its package",
                "[cgroup] the machine uses cgroup v1, which kubelet 1.35 and newer refuse; boot with cgroup v2, or set allowCgroupV1: true",
                "[cpu] the machine has 1 CPU; a control plane needs 2",
                "[memory] the machine has 1024 MiB of memory; a control plane needs 1700 MiB",
                "[disk] 100 MiB free in /var/lib; 2048 MiB are needed",
                '[port-10250] in use by users:(("k3s",pid=7,fd=3)); stop that process',
                "[pod-network] pods would use the CNI configuration /etc/cni/net.d/87-podman-bridge.conflist; remove that file, or the package that installed it",
                "[endpoint] no route from 10.0.0.11 to 127.0.0.1:1; check the routes and the load balancer address",
            ]);
            assert.match(run.stderr, /seen: {4}11 preflight check\(s\) failed, see above\n/);
            assert.deepEqual(
                node.calls().filter((line) => /^(modprobe|sysctl|swapoff|systemctl)/.test(line)),
                [],
            );
        });

        it("keeps checking when the tools for a check are missing", () => {
            ["openssl", "ss", "curl"].forEach((tool) => {
                node.unstub(tool);
            });

            const run = node.run(checks, values);

            assert.deepEqual(problems(run.stderr), [
                "[curl] the command curl is missing; install its package",
                "[openssl] the command openssl is missing; install its package",
                "[ss] the command ss is missing; install its package",
            ]);
        });

        it("has lower requirements for a worker", () => {
            node.write("/proc/meminfo", "MemTotal:       1048576 kB\n");
            node.stub("nproc", "echo 1");
            node.stub("ss", { ":6443": "echo 'LISTEN users:((\"nginx\",pid=7,fd=3))'" });
            node.socket("/run/containerd/containerd.sock");

            assert.equal(node.run(prepare, { ...values, ROLE: "worker" }).status, 0);
        });

        it("detects a clock that is behind", () => {
            node.stub("openssl", { x509: "echo 'notBefore=Jan  1 00:00:00 2999 GMT'" });

            assert.match(
                problems(node.run(checks, values).stderr)[0] ?? "",
                /^\[clock\] the clock shows \S+, before the cluster CA is valid/,
            );
        });

        it("accepts cgroup v1 with allowCgroupV1", () => {
            node.stub("stat", "echo tmpfs");

            assert.deepEqual(problems(node.run(checks, { ...values, ALLOW_CGROUP_V1: true }).stderr), []);
        });

        it("does not need conntrack, nor iptables if kube-proxy can use nft", () => {
            ["conntrack", "iptables"].forEach((command) => {
                node.unstub(command);
            });

            assert.deepEqual(problems(node.run(checks, values).stderr), []);
            assert.deepEqual(problems(node.run(checks, { ...values, KUBE_PROXY_MODE: "iptables" }).stderr), [
                "[iptables] the command iptables is missing; install its package",
            ]);
        });

        it("accepts but mentions a machine without iptables before Kubernetes 1.37, where auto chooses that mode", () => {
            const older = { ...values, KUBERNETES_VERSION: "1.36.4" };
            node.unstub("iptables");

            const { stdout, stderr } = node.run(checks, older);

            assert.deepEqual(problems(stderr), []);
            assert.match(stdout, /iptables is missing/);
            assert.doesNotMatch(node.run(checks, values).stdout, /iptables is missing/);
        });

        it("accepts CNI configuration left by an interrupted join, which is newer than the machine's claim", () => {
            node.write("/var/lib/pulumi-kubeadm/machine-of");
            node.write("/etc/cni/net.d/10-calico.conflist");
            assert.deepEqual(problems(node.run(checks, values).stderr), []);

            utimesSync(node.path("/etc/cni/net.d/10-calico.conflist"), 1, 1);

            assert.match(problems(node.run(checks, values).stderr)[0] ?? "", /^\[pod-network\] .*10-calico\.conflist;/);
        });

        it("needs nft when kube-proxy is to use it", () => {
            node.unstub("nft");

            assert.deepEqual(problems(node.run(checks, { ...values, KUBE_PROXY_MODE: "nftables" }).stderr), [
                "[nftables] nft is missing; install nftables or set kubeProxyMode: iptables",
            ]);
        });

        it("needs VXLAN only for flannel", () => {
            node.remove("/sys/module/vxlan");
            node.stub("uname", { "-m": "echo x86_64", "-r": "echo 5.15.0-raspi" });

            assert.deepEqual(problems(node.run(checks, values).stderr), [
                "[vxlan] the kernel has no VXLAN, which flannel needs; install the extra kernel modules (on Ubuntu, linux-modules-extra-5.15.0-raspi)",
            ]);
            assert.deepEqual(problems(node.run(checks, { ...values, CNI: "none" }).stderr), []);
            node.stub("modinfo");
            assert.deepEqual(problems(node.run(checks, values).stderr), []);
        });

        it("needs kernel 5.13 in nftables mode, and only warns in auto mode", () => {
            node.stub("uname", { "-m": "echo x86_64", "-r": "echo 5.10.0-30" });

            const [chosen, automatic] = ["nftables", "auto"].map((mode) =>
                node.run(checks, { ...values, KUBE_PROXY_MODE: mode }),
            );

            assert.deepEqual(problems(chosen?.stderr ?? ""), [
                "[nftables] kernel 5.10.0-30 is too old for kube-proxy's nftables, which needs 5.13; set kubeProxyMode: iptables",
            ]);
            assert.deepEqual(problems(automatic?.stderr ?? ""), []);
            assert.match(
                automatic?.stdout ?? "",
                /kernel 5\.10\.0-30 is too old for kube-proxy's nftables; if the cluster/,
            );
        });

        it("warns of a loopback resolver, which pods cannot reach", () => {
            const warning = /lists the nameserver 127\.0\.0\.1, a loopback/;
            node.write("/etc/resolv.conf", "search example.com\nnameserver 127.0.0.1\n");
            node.write("/etc/resolvers", "nameserver 192.0.2.1\n");
            node.stub("systemctl", { "is-active --quiet systemd-resolved": "exit 3" });

            assert.match(node.run(checks, values).stdout, warning);
            assert.doesNotMatch(node.run(checks, { ...values, RESOLV_CONF: "/etc/resolvers" }).stdout, warning);
            node.stub("systemctl");
            assert.doesNotMatch(node.run(checks, values).stdout, warning);
        });

        const endpoints = [
            {
                title: "does not answer",
                says: "exit 124",
                seen: /^\[endpoint\] 127\.0\.0\.1:1 did not answer within 5 s; check firewalls/,
            },
            {
                title: "does not resolve",
                says: "echo 'lb: Name or service not known'; exit 1",
                seen: /does not resolve here; check DNS$/,
            },
        ];

        endpoints.forEach(({ title, says, seen }) => {
            it(`suggests what to check when the endpoint ${title}`, () => {
                node.stub("timeout", says);

                assert.match(problems(node.run(checks, values).stderr)[0] ?? "", seen);
            });
        });

        it("waits on a cloud machine until the load balancer's name resolves", () => {
            node.stub("cloud-init");
            node.stub("timeout", {
                "cloud-init": "",
                "dev/tcp": `echo x >>"$LOG/tries"
                    (($(wc -l <"$LOG/tries") < 3)) || { echo 'Connection refused'; exit 1; }
                    echo 'lb: Name or service not known'; exit 1`,
            });

            assert.deepEqual(problems(node.run(checks, values).stderr), []);
            assert.equal(node.calls("timeout 5 ").length, 3);
        });

        it("waits for cloud-init, and tolerates its warnings", () => {
            node.stub("cloud-init");
            node.stub("timeout", { "cloud-init": "exit 2", "dev/tcp": "echo 'Connection refused'; exit 1" });

            assert.doesNotMatch(node.run(checks, values).stderr, /cloud-init exited/);
            assert.deepEqual(node.calls("timeout 600 "), ["timeout 600 cloud-init status --wait --long"]);
        });

        it("reports a cloud-init failure", () => {
            node.stub("cloud-init");
            node.stub("timeout", "echo status: error; echo 'detail: no package'; exit 1");

            assert.match(
                node.run(checks, values).stderr,
                /seen: {4}cloud-init exited with 1: status: error detail: no package\n/,
            );
        });

        it("advises --replace after a failed first boot, except to an instance that Pulumi does not manage", () => {
            node.stub("cloud-init");
            node.stub("timeout", "exit 1");

            assert.match(node.run(checks, values).stderr, /repair: .*--replace/);
            node.write("/usr/local/lib/pulumi-kubeadm/self-join");
            assert.match(node.run(checks, values).stderr, /repair: [^;]*; the Auto Scaling group replaces/);
        });

        for (const [machine, file] of [
            ["a pre-existing machine", "/var/lib/pulumi-kubeadm/machine-of"],
            ["a node that has joined", "/etc/kubernetes/pulumi-kubeadm/member"],
            ["an etcd member", "/var/lib/pulumi-kubeadm/etcd-member"],
        ] as const) {
            it(`reports a cloud-init error on ${machine}, and continues`, () => {
                node.write(file);
                node.socket("/run/containerd/containerd.sock");
                node.stub("cloud-init");
                node.stub("timeout", "[[ $line != *cloud-init* ]] || { echo status: error; exit 1; }");

                const run = node.run(prepare, values);

                assert.equal(run.status, 0, run.stderr);
                assert.match(
                    run.stdout,
                    /^control-plane-1: continuing, although cloud-init exited with 1: status: error$/m,
                );
            });
        }

        it("skips the resource and port checks on a running node", () => {
            node.write("/etc/kubernetes/kubelet.conf", "a kubeconfig");
            node.stub("nproc", "echo 1");
            node.stub("ss", "echo 'LISTEN users:((\"kubelet\",pid=7,fd=3))'");

            assert.deepEqual(problems(node.run(checks, values).stderr), []);
        });

        function problems(stderr: string): string[] {
            return stderr
                .split("\n")
                .filter((line) => line.startsWith("["))
                .map((line) => line.replaceAll(node.path(""), ""));
        }
    });
});
