import assert from "node:assert/strict";
import { mkdirSync, symlinkSync } from "node:fs";
import { dirname } from "node:path";
import { parseReport } from "../../../cli/health/report";
import { type FakeNode, fakeNode } from "../../support/fakeNode";
import { programScript } from "../../support/programScripts";

const inspect = programScript("inspect");
const pki = "/etc/kubernetes/pki";
const etcdPki = `${pki}/etcd`;
const pem = (name: string, body: string) => `-----BEGIN ${name}-----\n${body}\n-----END ${name}-----\n`;

describe("inspect.sh", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("systemctl", "echo MainPID=77; echo ActiveState=active");
        node.stub("kubelet", "echo Kubernetes v1.37.1");
        node.stub("containerd", "echo containerd github.com/containerd/containerd/v2 v2.3.7 1a2b3c");
        runs("kubelet");
    });

    /** The lines of the report without the final "clock" and "end", with paths as they would be on the machine. */
    function report(services: readonly string[] = ["kubelet"], values: Record<string, string[]> = {}): string[] {
        const { status, stdout, stderr } = node.run(inspect, {
            NODE: "a-node",
            SERVICES: services,
            FILES: [],
            SYSCTLS: [],
            ...values,
        });
        assert.equal(stderr, "");
        assert.equal(status, 0);
        const lines = stdout.replaceAll(node.path(""), "").trimEnd().split("\n");
        assert.equal(lines.pop(), "end");
        assert.match(lines.pop() ?? "", /^clock(\t\d+\.\d+){2}$/);
        return lines;
    }

    /** Makes process 77 on the machine run this binary. */
    function runs(command: string): void {
        const exe = node.path("/proc/77/exe");
        mkdirSync(dirname(exe), { recursive: true });
        symlinkSync(node.path(`../bin/${command}`), exe);
    }

    function controlPlane(): void {
        node.write(`${pki}/apiserver.crt`);
        node.stub("ctr", {
            "tasks list":
                "printf '%s\\n' 'TASK PID STATUS' 'a1 10 RUNNING' 'a2 0 STOPPED' 'a3 12 RUNNING' 'a4 13 RUNNING'",
            "containers list":
                "printf '%s\\n' 'CONTAINER IMAGE RUNTIME' 'a1 registry.k8s.io/kube-apiserver:v1.37.1 runc' " +
                "'a2 registry.k8s.io/kube-scheduler:v1.37.0 runc' 'a3 mirror:5000/k8s/kube-scheduler:v1.37.1@sha256:12 runc'",
        });
    }

    it("reports services with the version that runs and the one that is installed", () => {
        assert.deepEqual(report(), ["service\tkubelet\tactive\t1.37.1\t1.37.1", "record"]);
        assert.deepEqual(node.calls("kubelet"), ["kubelet --version"]);
    });

    it("reports the claim of a machine", () => {
        node.write("/var/lib/pulumi-kubeadm/machine-of");

        assert.equal(parseReport([...report(), "end"].join("\n")).isClaimed, true);
    });

    it("reports whether a node has its pod network and NetworkPolicy rules, and whether cluster DNS responds", () => {
        node.write("/var/lib/kubelet/config.yaml", "clusterDNS:\n- 127.0.0.1\nclusterDomain: cluster.local\n");
        node.stub("timeout", "exit 124");
        node.stub("nft", {
            "ip kube-proxy": "",
            "ip flannel-ipv4": "exit 1",
            "ip nat": "exit 1",
            "inet kube-network-policies": "",
        });
        node.stub("iptables", "exit 1");

        assert.ok(report().includes("network\tyes\tno\tno\tyes"));

        node.stub("nft", '[[ $* == *"ip nat FLANNEL-POSTRTG" ]]');

        assert.ok(report().includes("network\tno\tyes\tno\tno"));

        node.stub("nft", "exit 1");
        node.stub("iptables", { "KUBE-SERVICES": "exit 1", "FLANNEL-POSTRTG": "" });
        node.stub("timeout", "echo ' 00 2a 12 34 85 00'");

        assert.ok(report().includes("network\tno\tyes\tyes\tno"));

        // SERVFAIL
        node.stub("timeout", "echo ' 00 2a 12 34 85 02'");

        assert.ok(report().includes("network\tno\tyes\tno\tno"));
        const [query = ""] = node.calls("timeout");
        assert.match(
            query,
            /127\.0\.0\.1\/53 && printf '\\x00\\x36.*\\x0akubernetes\\x07default\\x03svc\\x07cluster\\x05local\\x00/,
        );
    });

    const lock = "echo 'kubelet 0 root 77 kubelet shutdown Kubelet needs time to handle node shutdown delay'";
    [
        { title: "a kubelet that delays a shutdown", period: "1m30s", logind: lock, expected: true },
        { title: "a kubelet that should delay a shutdown and does not", period: "1m30s", logind: "", expected: false },
        { title: "no shutdown delay status without a grace period", period: "0s", logind: "", expected: undefined },
        { title: "no shutdown delay status without logind", period: "1m30s", logind: "exit 1", expected: undefined },
    ].forEach(({ title, period, logind, expected }) => {
        it(`reports ${title}`, () => {
            node.write("/var/lib/kubelet/config.yaml", `shutdownGracePeriod: ${period}\n`);
            node.stub("timeout", "exit 124");
            node.stub("systemd-inhibit", logind);

            assert.equal(parseReport([...report(), "end"].join("\n")).delaysShutdown, expected);
        });
    });

    it("reports that updates wait for a reboot", () => {
        node.write("/run/reboot-required");

        assert.equal(parseReport([...report(), "end"].join("\n")).needsReboot, true);
    });

    it("reports the running binary's version if it differs from the installed one", () => {
        node.remove("/proc/77/exe");
        node.write("/proc/77/exe", "#!/usr/bin/env bash\necho Kubernetes v1.36.4\n", 0o755);

        assert.deepEqual(report(), ["service\tkubelet\tactive\t1.36.4\t1.37.1", "record"]);
    });

    it("reports a service that does not run", () => {
        node.stub("systemctl", "echo MainPID=0; echo ActiveState=failed");

        assert.deepEqual(report(), ["service\tkubelet\tfailed\t-\t1.37.1", "record"]);
    });

    it("reports a service that is not installed", () => {
        node.unstub("kubelet");
        node.stub("systemctl", "echo MainPID=0; echo ActiveState=inactive");

        assert.deepEqual(report(), ["service\tkubelet\tinactive\t-\t-", "record"]);
    });

    it("reports the components of the control plane whose containers run, and whether they are ready", () => {
        controlPlane();
        node.stub("curl", { "127.0.0.1:6443/readyz": "printf '[-]etcd failed\\n500'", "127.0.0.1:10259/livez": "" });

        assert.deepEqual(
            report().filter((line) => line.startsWith("component")),
            ["component\tkube-apiserver\tv1.37.1\tno", "component\tkube-scheduler\tv1.37.1\tyes"],
        );
    });

    it("reports that containerd does not respond", () => {
        controlPlane();
        node.stub("ctr", "echo 'ctr: failed to dial: no such socket' >&2; exit 1");

        assert.deepEqual(
            report().filter((line) => line.startsWith("error")),
            ["error\tcontainerd\tctr: failed to dial: no such socket"],
        );
    });

    it("reports each certificate, those in kubeconfigs too, and no key", () => {
        node.write(`${pki}/ca.crt`, pem("CERTIFICATE", "Y2EK\nY2EK"));
        node.write(`${pki}/ca.key`, pem("EC PRIVATE KEY", "c2VjcmV0"));
        node.write(`${etcdPki}/ca.crt`, pem("CERTIFICATE", "b2xk") + pem("CERTIFICATE", "bmV3"));
        node.write(
            "/var/lib/kubelet/pki/kubelet-client-current.pem",
            pem("CERTIFICATE", "a3ViZWxldA==") + pem("EC PRIVATE KEY", "c2VjcmV0"),
        );
        node.write("/etc/haproxy/kubernetes-ca.crt", pem("CERTIFICATE", "Y2EK"));
        node.write("/etc/kubernetes/admin.conf", "    client-certificate-data: YWJj\n    client-key-data: c2VjcmV0\n");
        node.write("/etc/kubernetes/kubelet.conf", "    client-certificate: /var/lib/kubelet/pki/x.pem\n");

        const lines = report();

        assert.deepEqual(
            lines.filter((line) => line.startsWith("certificate")),
            [
                `${pki}/ca.crt\tY2EKY2EK`,
                `${etcdPki}/ca.crt\tb2xk`,
                `${etcdPki}/ca.crt\tbmV3`,
                "/var/lib/kubelet/pki/kubelet-client-current.pem\ta3ViZWxldA==",
                "/etc/haproxy/kubernetes-ca.crt\tY2EK",
                "/etc/kubernetes/admin.conf\tYWJj",
            ].map((fields) => `certificate\t${fields}`),
        );
        assert.doesNotMatch(lines.join("\n"), /c2VjcmV0/);
    });

    it("reports a file that holds no certificate", () => {
        node.write(`${pki}/ca.crt`, pem("EC PRIVATE KEY", "c2VjcmV0"));

        assert.deepEqual(
            report().filter((line) => line.startsWith("certificate")),
            [`certificate\t${pki}/ca.crt\t-`],
        );
    });

    it("reports etcd's responses, using the health check client certificate", () => {
        node.write(`${etcdPki}/server.crt`);
        node.write(`${etcdPki}/healthcheck-client.crt`);
        node.stub("curl", { "maintenance/status": `echo '{"version": "3.7.0"}'`, "/v3/": "echo '{}'" });

        assert.deepEqual(
            report().filter((line) => line.startsWith("etcd")),
            ['etcd\tstatus\t{"version": "3.7.0"}', "etcd\tmembers\t{}", "etcd\talarms\t{}", "etcd\tread\t{}"],
        );
        assert.match(
            node.calls("curl")[0]?.replaceAll(node.path(""), "") ?? "",
            /--cacert \/etc\/kubernetes\/pki\/etcd\/ca.crt --cert \S+etcd\/healthcheck-client.crt --key \S+etcd\/healthcheck-client.key /,
        );
    });

    it("reports why etcd does not respond, and sends no further requests", () => {
        node.write("/etc/etcd/pki/server.crt");
        node.stub("curl", "echo 'curl: (7) Failed to connect' >&2; exit 7");

        assert.deepEqual(
            report().filter((line) => line.startsWith("etcd")),
            ["etcd\terror\tcurl: (7) Failed to connect"],
        );
        assert.equal(node.calls("curl").length, 1);
        assert.match(node.calls("curl")[0] ?? "", /etc\/etcd\/pki\/server\.key/);
    });

    it("reports the schedule of etcd's snapshots, how its last run ended, and the newest one", () => {
        const folder = "/var/lib/pulumi-kubeadm/etcd-snapshots";
        const snapshots = () => report().filter((line) => line.startsWith("snapshots"));
        const newest = "etcd-20261121T130049Z-manual.db";
        [newest, `${newest}.sha256`, "etcd-20261121T120000Z-scheduled.db"].forEach((file) => {
            node.write(`${folder}/${file}`);
        });
        assert.deepEqual(snapshots(), [`snapshots\t-\t-\t${newest}`]);

        node.write("/etc/systemd/system/pulumi-kubeadm-etcd-snapshot.timer");
        node.stub("systemctl", {
            ".timer": "echo ActiveState=active",
            ".service": "echo Result=exit-code",
            kubelet: "echo MainPID=77; echo ActiveState=active",
        });
        assert.deepEqual(snapshots(), [`snapshots\tactive\texit-code\t${newest}`]);

        node.remove(folder);
        assert.deepEqual(snapshots(), ["snapshots\tactive\texit-code\t-"]);

        node.write("/etc/systemd/system/pulumi-kubeadm-etcd-upload.timer");
        assert.deepEqual(snapshots(), ["snapshots\tactive\texit-code\t-\texit-code"]);
    });

    it("reports HAProxy's control plane servers, but not its frontends or other backends", () => {
        node.stub("haproxy", "echo 'HAProxy version 2.6.12-1+deb12u2 2025/01/01 - https://haproxy.org/'");
        node.remove("/proc/77/exe");
        runs("haproxy");
        node.stub(
            "curl",
            "printf '%s\\n' '# pxname,svname,scur,status,type,check_status,' 'kubernetes,FRONTEND,0,OPEN,0,,' " +
                "'control-planes,control-plane-1,3,UP,2,L7OK,' 'control-planes,control-plane-2,0,DOWN,2,* L4CON,' " +
                "'control-planes,BACKEND,3,UP,1,,' 'ingress,worker-1,0,UP,2,L4OK,'",
        );

        assert.deepEqual(report(["haproxy"]), [
            "service\thaproxy\tactive\t2.6.12-1+deb12u2\t2.6.12-1+deb12u2",
            "backend\tcontrol-plane-1\tUP\tL7OK",
            "backend\tcontrol-plane-2\tDOWN\tL4CON",
            "record",
        ]);
        assert.deepEqual(node.calls("haproxy"), ["haproxy -v"]);
    });

    it("reports that HAProxy has no statistics", () => {
        node.stub("curl", "echo 'curl: (7) refused' >&2; exit 7");

        assert.deepEqual(
            report(["haproxy"]).filter((line) => line.startsWith("error")),
            ["error\tHAProxy's statistics\tcurl: (7) refused"],
        );
    });

    it("reports files that differ from their recorded checksums, and unrecorded static pods", () => {
        const manifests = "/etc/kubernetes/manifests";
        node.write(`${manifests}/kube-scheduler.yaml`, "changed by hand");
        node.write(`${manifests}/kube-scheduler.yaml.bak`, "a copy");
        const noted = [`${manifests}/kube-scheduler.yaml`, `${manifests}/etcd.yaml`].map(
            (file) => `${"0".repeat(64)}  ${node.path(file)}\n`,
        );
        node.write("/etc/kubernetes/pulumi-kubeadm/files.sha256", noted.join(""));

        assert.deepEqual(report().slice(1), [
            "record\t2",
            `file\tchanged\t${manifests}/kube-scheduler.yaml`,
            `file\tmissing\t${manifests}/etcd.yaml`,
            `file\tunknown\t${manifests}/kube-scheduler.yaml.bak`,
        ]);
    });

    it("reports whether the machine holds the virtual address, and a changed keepalived configuration", () => {
        const config = "virtual_ipaddress {\n        10.0.0.10\n    }\n";
        node.write("/usr/local/lib/pulumi-kubeadm/keepalived", "1a2b");
        node.write("/usr/local/lib/pulumi-kubeadm/keepalived.conf", config);
        node.write("/etc/keepalived/keepalived.conf", config);
        node.stub("ip", { "address show to 10.0.0.10": "echo '2: eth0    inet 10.0.0.10/32'" });

        assert.deepEqual(report([]).slice(1), ["address\tyes", "record"]);
        assert.match(report([])[0] ?? "", /^service\tkeepalived\tactive\t/);

        node.stub("ip");
        node.write("/etc/keepalived/keepalived.conf", "by hand");

        const changed = "file\tchanged\t/etc/keepalived/keepalived.conf";
        assert.deepEqual(report([]).slice(1), ["address\tno", changed, "record"]);

        node.remove("/etc/keepalived/keepalived.conf");

        assert.deepEqual(report([])[2], "file\tmissing\t/etc/keepalived/keepalived.conf");
    });

    it("reports a disabled service", () => {
        node.stub("systemctl", {
            "is-enabled": "echo disabled; exit 1",
            show: "echo MainPID=77; echo ActiveState=active",
        });

        assert.ok(report().includes("disabled\tkubelet"));
    });

    it("reports the components of a control plane that has lost its API server certificate", () => {
        controlPlane();
        node.remove(`${pki}/apiserver.crt`);
        node.write(`${pki}/sa.key`);

        assert.match(report().join("\n"), /^component\tkube-scheduler/m);
    });

    it("reports missing and empty files, and the values of sysctls", () => {
        node.write("/etc/empty");
        node.write("/proc/sys/net/ipv4/ip_forward", "0\n");
        const FILES = ["/etc/machine-id", "/var/lib", "/etc/empty", "/etc/missing"];

        assert.deepEqual(report([], { FILES, SYSCTLS: ["net.ipv4.ip_forward", "net.missing"] }).slice(1), [
            "absent\t/etc/empty",
            "absent\t/etc/missing",
            "sysctl\tnet.ipv4.ip_forward\t0",
            "sysctl\tnet.missing\t-",
        ]);
    });

    it("reports swap only if it is on and the kubelet refuses it", () => {
        node.stub("timeout", "exit 124");
        node.write("/var/lib/kubelet/config.yaml");
        node.write("/proc/swaps", "Filename Type\n");
        assert.ok(!report().includes("swap"));

        node.write("/proc/swaps", "Filename Type\n/swapfile file\n");
        assert.ok(report().includes("swap"));

        node.write("/var/lib/kubelet/config.yaml", "failSwapOn: false\n");
        assert.ok(!report().includes("swap"));
    });

    it("reports the subnet of the pod bridge", () => {
        node.write("/var/lib/kubelet/config.yaml", "clusterDNS:\n- 127.0.0.1\nclusterDomain: cluster.local\n");
        node.write("/sys/class/net/cni0");
        node.stub("timeout", "exit 124");
        node.stub("ip", "echo 10.244.1.0/24 scope link src 10.244.1.1");

        assert.ok(report().includes("bridge\t10.244.1.0/24"));
    });

    it("reports each file system once, even if some folders are missing", () => {
        node.stub("df", "echo 'Filesystem\nsda 100 40 10 4 /\nsda 100 39 10 4 /var\nsdb 50 5 8 2 /data'; exit 1");

        assert.deepEqual(report([]).slice(1), ["disk\t100\t40\t10\t4\t/", "disk\t50\t5\t8\t2\t/data"]);
    });

    it("changes nothing", () => {
        controlPlane();
        node.write(`${etcdPki}/server.crt`);
        const before = node.files();

        report();

        assert.deepEqual(node.files(), before);
    });
});
