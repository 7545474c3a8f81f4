import assert from "node:assert/strict";
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, symlinkSync, utimesSync } from "node:fs";
import { haproxyCaFile } from "../../../../components/loadBalancer/haproxyConfig";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const claim = programScript("claim-machine", "take-over");
const values = {
    NODE: "node-1",
    CLUSTER: "prod 1a2b",
    IDENTITY: "10.0.0.11 key",
    NAME_CHECK: "exit 0",
    ADDRESS: "10.0.0.11",
    ROLE: "worker",
};
const mark = "/var/lib/pulumi-kubeadm/machine-of";
const records = "/usr/local/lib/pulumi-kubeadm";
const programs = "/usr/local/bin";
const units = "/etc/systemd/system";
const mounts = "/proc/self/mounts";
const kubeletSettings = `${units}/kubelet.service.d/pulumi-kubeadm.conf`;

/** Files that the program creates on a machine, by role. */
const leaves = {
    worker: [
        ...["containerd", "kubeadm", "kubelet", "kubectl"].map((name) => `${records}/${name}`),
        ...["containerd", "containerd-shim-runc-v2", "containerd-stress", "ctr"].map((name) => `${programs}/${name}`),
        ...["kubeadm", "kubelet", "kubectl"].map((name) => `${programs}/${name}`),
        "/usr/local/sbin/runc",
        ...["kubelet", "containerd"].map((unit) => `${units}/${unit}.service`),
        kubeletSettings,
        "/etc/kubernetes/pki/ca.crt",
        "/etc/kubernetes/kubelet.conf",
        "/etc/kubernetes/bootstrap-kubelet.conf",
        "/etc/kubernetes/tmp/kubeadm-kubelet-config1/config.yaml",
        "/etc/kubernetes/pulumi-kubeadm/member",
        "/etc/containerd/config.toml",
        "/etc/containerd/certs.d/docker.io/hosts.toml",
        "/etc/cni/net.d/10-flannel.conflist",
        "/etc/modules-load.d/kubernetes.conf",
        "/etc/sysctl.d/90-kubernetes.conf",
        "/opt/cni/bin/bridge",
        "/var/lib/kubelet/config.yaml",
        "/var/lib/containerd/io.containerd.metadata.v1.bolt/meta.db",
        "/var/lib/cni/networks/cbr0/10.244.1.2",
        "/var/log/pods/kube-system_kube-proxy/0.log",
        "/var/log/containers/kube-proxy.log",
        "/var/log/pulumi-kubeadm/join.log",
        "/var/lib/pulumi-kubeadm/kubernetes-version",
        "/var/cache/pulumi-kubeadm/kubelet",
        "/run/flannel/subnet.env",
        "/run/containerd/containerd.sock.ttrpc",
    ],
    controlPlane: [
        ...["etcdctl", "etcdutl"].flatMap((name) => [`${records}/${name}`, `${programs}/${name}`]),
        ...["etcd-snapshot", "etcd-snapshot.conf", "join-token"].map((name) => `${records}/${name}`),
        ...["etcd-snapshot", "join-token"].flatMap((name) => [
            `${units}/pulumi-kubeadm-${name}.timer`,
            `${units}/pulumi-kubeadm-${name}.service`,
        ]),
        "/etc/kubernetes/manifests/etcd.yaml",
        "/etc/kubernetes/pki/etcd/ca.crt",
        ...["admin", "super-admin", "controller-manager", "scheduler"].map((name) => `/etc/kubernetes/${name}.conf`),
        "/var/lib/etcd/member/snap/db",
        "/var/lib/pulumi-kubeadm/etcd-snapshots/etcd-1.db",
    ],
    member: [
        ...["etcd", "etcdctl", "etcdutl"].flatMap((name) => [`${records}/${name}`, `${programs}/${name}`]),
        `${records}/etcd-user`,
        `${units}/etcd.service`,
        "/etc/etcd/pki/ca.crt",
        "/etc/etcd/first-start.env",
        "/etc/kubernetes/pulumi-kubeadm/files.sha256",
        "/var/lib/etcd/member/snap/db",
        "/var/lib/pulumi-kubeadm/etcd-member",
    ],
    loadBalancer: ["/etc/haproxy/haproxy.cfg", haproxyCaFile, "/etc/kubernetes/pulumi-kubeadm/files.sha256"],
    virtualAddress: [`${records}/keepalived`, `${records}/keepalived.conf`, "/etc/keepalived/keepalived.conf"],
    admin: [`${records}/kubectl`, `${programs}/kubectl`, "/var/lib/pulumi-kubeadm/origin"],
} as const;

/** Files that belong to other software. */
const foreign = [
    `${programs}/kubectx`,
    `${programs}/nerdctl`,
    `${units}/app.service`,
    "/etc/haproxy/errors/400.http",
    "/etc/containerd/certs.d/registry.example/hosts.toml",
    "/var/lib/app/data",
];

describe("claim-machine.sh, when a machine is added,", () => {
    let node: FakeNode;

    beforeEach(() => {
        node = fakeNode();
        node.stub("systemctl");
        node.stub("dpkg");
    });

    it("writes the ownership file, and can be run again", () => {
        assert.deepEqual(
            [claimed().stdout, claimed().stderr],
            ["node-1: marking the machine as owned by this cluster\n", ""],
        );
        assert.equal(node.read(mark), "prod 1a2b\n10.0.0.11 key\nnode-1\n");
    });

    for (const line of ["inet 10.0.0.11/32 scope global", "inet 10.0.0.11 peer 10.0.0.1/32"]) {
        it(`waits for a late interface with "${line}"`, () => {
            node.stub("ip", `(($(grep -c ^ip "$LOG/calls") < 3)) || echo '3: eth1    ${line}'`);

            const { status, stdout } = claimed();

            assert.deepEqual([status, node.calls("ip").length], [0, 3]);
            assert.match(stdout, /waiting for a network interface with the address 10\.0\.0\.11\n/);
        });
    }

    it("does not claim a node that never gets its address, and lists the addresses it has", () => {
        node.stub("ip", "echo '2: eth0 inet 10.0.0.110/24'; echo '3: eth1 inet 110.0.0.11/24'");

        assert.match(claimed().stderr, /no network interface has 10.0.0.11; the machine has 10.0.0.110 110.0.0.11\n/);
        assert.ok(!node.exists(mark));
    });

    for (const role of ["load-balancer", "bastion"]) {
        it(`claims a ${role} behind NAT`, () => {
            node.stub("ip", "echo '2: eth0 inet 192.168.0.2/24'");

            assert.match(claimed({ ROLE: role }).stdout, /assuming that 10\.0\.0\.11 is forwarded/);
            assert.ok(node.exists(mark));
        });
    }

    it("makes systemd check that the machine has not been replaced before it starts the kubelet", () => {
        claimed();

        const check = node.path(`${records}/keeps-its-name`);
        assert.equal(node.read(kubeletSettings), `[Service]\nExecCondition=${check}\n`);
        assert.equal(node.read(`${records}/keeps-its-name`), "exit 0\n");
        assert.equal(node.mode(`${records}/keeps-its-name`), "755");
    });

    it("accepts a machine that it claimed earlier and that has since joined", () => {
        claimed();
        node.write("/etc/kubernetes/kubelet.conf");

        assert.equal(claimed().status, 0);
    });

    it("resets a machine that is still claimed under an old identity", () => {
        claimed();
        node.write("/etc/kubernetes/kubelet.conf");
        node.write(`${records}/containerd`);
        node.write(mounts, "/dev/sda1 / ext4 rw 0 0\n");
        node.stub("systemctl");

        const run = claimed({ IDENTITY: "10.0.0.11 key 1" });

        assert.deepEqual([run.status, run.stderr], [0, ""]);
        assert.match(
            run.stdout,
            /^node-1: marking the machine as owned by this cluster\nnode-1: resetting the machine, which still has leftovers from when it was node-1\n/,
        );
        assert.ok(!node.exists("/etc/kubernetes"));
        assert.equal(node.read(mark), "prod 1a2b\n10.0.0.11 key 1\nnode-1\n");
    });

    it("resets a machine claimed under another name, and ignores a later delete of that name", () => {
        claimed({ NODE: "node-2" });
        node.write("/var/cache/pulumi-kubeadm/kubelet");
        node.stub("systemctl");

        const run = claimed();

        assert.match(run.stdout, /node-1: resetting the machine, which still has leftovers from when it was node-2\n/);
        assert.ok(!node.exists("/var/cache/pulumi-kubeadm"));
        assert.equal(
            node.run(claim, { ...values, NODE: "node-2" }, "delete").stdout,
            "node-2: the machine is not marked as this cluster's node-2, so it was not reset\n",
        );
        assert.equal(node.read(mark), "prod 1a2b\n10.0.0.11 key\nnode-1\n");
    });

    it("refuses a machine that runs an etcd member under another name", () => {
        claimed({ NODE: "node-2" });
        node.write("/var/lib/etcd/member/snap/db");
        node.stub("pidof", { "pidof etcd": "echo 1" });

        const run = claimed();

        assert.match(run.stderr, /seen: {4}the machine is already in use as node-2, and runs an etcd member\n/);
        assert.ok(node.exists("/var/lib/etcd/member/snap/db"));
    });

    it("keeps a machine claimed by an earlier release, and records its identity and name", () => {
        node.write(mark, "prod 1a2b\n");
        node.write("/etc/kubernetes/kubelet.conf");

        assert.equal(claimed().stdout, "node-1: marking the machine as owned by this cluster\n");
        assert.ok(node.exists("/etc/kubernetes/kubelet.conf"));
        assert.equal(node.read(mark), "prod 1a2b\n10.0.0.11 key\nnode-1\n");
    });

    it("refuses the machine of another cluster", () => {
        node.write(mark, "staging ffff\n");

        const run = claimed();

        assert.match(run.stderr, /seen: {4}the machine belongs to the cluster staging ffff\n/);
        assert.equal(node.read(mark), "staging ffff\n");
    });

    it("takes over an interrupted claim by a cluster of the same name", () => {
        claimed({ CLUSTER: "prod ffff" });

        const run = claimed();

        assert.equal(run.status, 0, run.stderr);
        assert.match(run.stdout, /\nnode-1: removing the ownership file left by an interrupted update of prod\n/);
        assert.equal(node.read(mark), "prod 1a2b\n10.0.0.11 key\nnode-1\n");
    });

    it("refuses another cluster's claim if that cluster has installed software or has a different name", () => {
        claimed({ CLUSTER: "prod ffff" });
        node.write(`${records}/kubelet`);
        assert.match(
            claimed().stderr,
            /seen: {4}the machine belongs to the cluster prod ffff, but .* id 1a2b\n.*state .* is missing.*\n.*`aliases`/,
        );

        node.remove(`${records}/kubelet`);
        const run = claimed({ CLUSTER: "staging 1a2b" });

        assert.match(run.stderr, /use another machine.* deletes its etcd data/);
        assert.doesNotMatch(run.stderr, /machine-of/);
        assert.match(node.read(mark), /^prod ffff\n/);
    });

    it("refuses a read-only /usr, and writes no ownership file", () => {
        node.stub("install", "echo 'Read-only file system' >&2; exit 1");

        const run = claimed();

        assert.match(
            run.stderr,
            /seen: {4}cannot write to \S*\/usr\/local: Read-only file system\n {2}cause: {3}\/usr is read-only/,
        );
        assert.equal(node.exists(mark), false);
    });

    it("accepts a machine with a proxy drop-in for a containerd that is not yet installed", () => {
        node.stub("systemctl", { " cat ": "echo Environment=HTTPS_PROXY=http://proxy.example" });

        assert.equal(claimed().status, 0);
    });

    it("lists every sign that a machine is already in use, and does not claim it", () => {
        node.write("/etc/kubernetes/pki/ca.crt");
        node.write("/var/lib/etcd/member/snap/db");
        node.write("/etc/haproxy/haproxy.cfg", "of somebody");
        node.stub("systemctl", { "docker.service": "echo /lib/systemd/system/docker.service", "": "exit 1" });
        node.stub("dpkg", `[[ $line != *--verify* ]] || echo '??5?????? c ${node.path("/etc/haproxy/haproxy.cfg")}'`);

        const run = claimed();

        assert.match(
            run.stderr,
            /\S+\/pki\/ca\.crt exists; \S+\/etcd\/member exists; the service docker is installed; HAProxy is already configured; the machine is already in use\n/,
        );
        assert.equal(node.exists(mark), false);
    });

    it("accepts a machine with the HAProxy package's default configuration", () => {
        node.write("/etc/haproxy/haproxy.cfg", "of the package");

        assert.equal(claimed().status, 0);
    });

    it("refuses a machine that runs an HAProxy not installed from a package", () => {
        node.write("/etc/haproxy/haproxy.cfg", "of somebody");
        node.stub("dpkg", "exit 1");
        node.stub("systemctl", { "is-active --quiet haproxy": "", "": "exit 1" });

        assert.match(claimed().stderr, /seen: {4}HAProxy is already configured; the machine is already in use\n/);
    });

    function claimed(others: Partial<typeof values> = {}): Run {
        return node.run(claim, { ...values, ...others }, "create");
    }
});

describe("claim-machine.sh, when a machine is removed,", () => {
    let node: FakeNode;
    let before: Readonly<Record<string, string>>;

    beforeEach(() => {
        node = fakeNode();
        node.write(mounts, "/dev/sda1 / ext4 rw 0 0\n");
        foreign.forEach((file) => {
            node.write(file);
        });
        // Lock files stay in /run until the next boot, because deleting them would break the locking.
        node.write("/run/pulumi-kubeadm-node-1.lock");
        node.write("/run/pulumi-kubeadm-claim.lock");
        before = node.files();
        ["ip", "userdel", "getent", "haproxy"].forEach((command) => {
            node.stub(command);
        });
        node.stub("nft", "exit 1");
        node.stub("umount", `grep -vF " \${!#} " '${node.path(mounts)}' >"$LOG/m"; cp "$LOG/m" '${node.path(mounts)}'`);
    });

    const machines = [
        { title: "a worker", files: leaves.worker },
        { title: "a control plane", files: [...leaves.worker, ...leaves.controlPlane] },
        { title: "a member of external etcd", files: leaves.member },
        { title: "the load balancer, where kubectl runs", files: [...leaves.loadBalancer, ...leaves.admin] },
        {
            title: "one of two load balancers",
            files: [...leaves.loadBalancer, ...leaves.virtualAddress],
        },
        {
            title: "a control plane that shared the virtual address",
            files: [...leaves.worker, ...leaves.controlPlane, ...leaves.virtualAddress],
        },
        { title: "a machine with nothing installed", files: [] },
        {
            title: "a partly cleaned machine",
            files: [`${records}/containerd`, `${records}/kubelet`],
        },
    ];

    machines.forEach(({ title, files }) => {
        it(`restores ${title} to its original files, and changes nothing on a second run`, () => {
            put(files);

            const run = resetNode();

            assert.deepEqual([run.status, run.stderr], [0, ""]);
            assert.deepEqual(node.files(), before);
            assert.equal(resetNode().status, 0);
            assert.deepEqual(node.files(), before);
        });
    });

    it("thaws processes that runc froze, so that they can exit", () => {
        put(leaves.worker);
        const [own, others] = ["kubepods.slice/pod", "user.slice"].map(
            (name) => `/sys/fs/cgroup/freezer/${name}/freezer.state`,
        );
        node.write(own ?? "", "FROZEN");
        node.write(others ?? "", "FROZEN");

        assert.equal(resetNode().status, 0);
        assert.equal(node.read(own ?? ""), "THAWED\n");
        assert.equal(node.read(others ?? ""), "FROZEN");
    });

    it("stops a control plane's services in an order that prevents restarts", () => {
        put([...leaves.worker, ...leaves.controlPlane]);

        const run = resetNode();

        assert.deepEqual(run.stdout.trim().split("\n"), [
            "node-1: removing the systemd units for etcd snapshots and join tokens",
            "node-1: stopping the kubelet and all containers",
            "node-1: removing Kubernetes' network",
            "node-1: removing Kubernetes' files",
            "node-1: removing installed binaries",
        ]);
        assert.deepEqual(
            node.calls().filter((line) => /^(systemctl|kubeadm)/.test(line)),
            [
                "systemctl disable --quiet --now pulumi-kubeadm-etcd-snapshot.timer",
                "systemctl disable --quiet --now pulumi-kubeadm-join-token.timer",
                "systemctl disable --quiet --now pulumi-kubeadm-etcd-snapshot.service",
                "systemctl disable --quiet --now pulumi-kubeadm-join-token.service",
                "systemctl disable --quiet --now kubelet.service",
                "kubeadm reset --force --cleanup-tmp-dir --skip-phases=remove-etcd-member",
                "systemctl kill --signal=KILL kubepods.slice",
                "systemctl kill --signal=KILL containerd.service",
                "systemctl disable --quiet --now containerd.service",
                "systemctl daemon-reload",
            ],
        );
    });

    describe("with a script still running from an interrupted update", () => {
        let step: ChildProcess;

        beforeEach(() => {
            step = spawn("sleep", ["60"]);
            put(leaves.worker);
            mkdirSync(node.path(`/proc/${String(step.pid)}/fd`), { recursive: true });
            symlinkSync(node.path("/run/pulumi-kubeadm-node-1.lock"), node.path(`/proc/${String(step.pid)}/fd/9`));
        });

        afterEach(() => {
            step.kill();
        });

        /** Signal 0 also succeeds for a killed child that is not reaped yet, so check which signal ends it. */
        async function assertNotKilled(): Promise<void> {
            step.kill("SIGUSR2");
            assert.deepEqual(await once(step, "exit"), [null, "SIGUSR2"]);
        }

        it("kills the script instead of waiting for it", async () => {
            const ended = once(step, "exit");

            const run = resetNode();

            assert.match(
                run.stdout,
                /^node-1: killing a script left by an interrupted update\nnode-1: removing the systemd units for etcd snapshots and join tokens/,
            );
            assert.deepEqual(await ended, [null, "SIGKILL"]);
        });

        it("reports no failure if a process exits during the search", () => {
            node.stub("find", "[[ $1 != */proc ]]");

            const { status, stdout, stderr } = resetNode();

            assert.equal(status, 0);
            assert.doesNotMatch(stdout + stderr, /FAILED/);
        });

        it("does not kill the script while it installs a package", async () => {
            node.write(`/proc/${String(step.pid)}/comm`, "dpkg\n");

            assert.match(resetNode().stdout, /^node-1: removing the systemd units for etcd snapshots and join tokens/);
            await assertNotKilled();
        });

        it("does not kill the script on another cluster's machine", async () => {
            node.write(mark, "prod ffff\n");

            resetNode();

            await assertNotKilled();
        });
    });

    it("keeps pre-existing podman networks", () => {
        const theirs = ["/etc/cni/net.d/87-podman-bridge.conflist", "/opt/cni/bin/dnsname"];
        put([
            ...leaves.worker,
            ...theirs,
            "/etc/cni/net.d/10-calico.conflist",
            "/var/lib/cni/networks/podman/10.88.0.2",
        ]);
        theirs.forEach((file) => {
            utimesSync(node.path(file), 1, 1);
        });

        assert.equal(resetNode().status, 0);
        assert.deepEqual(
            Object.keys(node.files()).filter((file) => file.includes("/cni/")),
            [...theirs, "/var/lib/cni/networks/podman/10.88.0.2"],
        );
    });

    it("leaves no empty folders, and re-enables swap in fstab", () => {
        const swap = "/dev/sda2 none swap sw 0 0\n";
        put([...leaves.worker, "/opt/containerd/bin/.x", "/usr/libexec/kubernetes/kubelet-plugins/volume/exec/.x"]);
        ["/opt/containerd/bin/.x", "/usr/libexec/kubernetes/kubelet-plugins/volume/exec/.x"].forEach((file) => {
            node.remove(file);
        });
        node.remove("/etc/containerd/certs.d/registry.example");
        node.write("/etc/fstab", `# pulumi-kubeadm: ${swap}`);

        assert.equal(resetNode().status, 0);

        const folders = ["/etc/cni", "/etc/containerd", "/opt/cni", "/opt/containerd", "/usr/libexec/kubernetes"];
        assert.deepEqual(
            folders.filter((folder) => node.exists(folder)),
            [],
        );
        assert.equal(node.read("/etc/fstab"), swap);
    });

    it("continues if kubeadm reset fails", () => {
        put(leaves.worker);
        node.stub("kubeadm", "exit 1");

        const run = resetNode();

        assert.match(run.stdout, /kubeadm reset failed; continuing with the cleanup\n/);
        assert.deepEqual(node.files(), before);
    });

    it("does not touch a machine that is unclaimed or belongs to another cluster", () => {
        put(leaves.worker);
        for (const owner of ["prod ffff\n", undefined]) {
            node.remove(mark);
            if (owner !== undefined) {
                node.write(mark, owner);
            }
            const all = node.files();

            assert.equal(
                resetNode().stdout,
                "node-1: the machine is not marked as this cluster's node-1, so it was not reset\n",
            );
            assert.deepEqual(node.files(), all);
        }
    });

    it("keeps a Kubernetes, etcd, containerd or HAProxy that it did not install", () => {
        const others = [...leaves.worker, ...leaves.member, "/etc/haproxy/haproxy.cfg"].filter(
            (file) => !file.includes("pulumi-kubeadm"),
        );
        others.forEach((file) => {
            node.write(file);
        });
        const all = node.files();
        put([]);

        assert.equal(resetNode().status, 0);
        assert.deepEqual(node.files(), all);
        assert.deepEqual(node.calls(), ["flock --nonblock 9", "flock 8", "systemctl daemon-reload"]);
    });

    it("keeps the data of an unrelated etcd on a worker", () => {
        put([...leaves.worker, "/var/lib/etcd/member/snap/db"]);

        resetNode();

        assert.ok(node.exists("/var/lib/etcd/member/snap/db"));
    });

    it("keeps the user's files in /etc/kubernetes, which the machine needs to rejoin", () => {
        const policy = "/etc/kubernetes/audit/policy.yaml";
        const webhook = "/etc/kubernetes/webhook.conf";
        put([...leaves.worker, ...leaves.controlPlane, policy, webhook]);

        assert.equal(resetNode().status, 0);
        assert.deepEqual(
            Object.keys(node.files())
                .filter((file) => file.startsWith("/etc/kubernetes/"))
                .sort(),
            [policy, webhook],
        );
    });

    it("deletes the etcd user if the program created it", () => {
        put(leaves.member);

        resetNode();

        assert.deepEqual(node.calls("userdel"), ["userdel etcd"]);
    });

    it("keeps a pre-existing etcd user", () => {
        put(leaves.member.filter((file) => file !== `${records}/etcd-user`));

        resetNode();

        assert.deepEqual(node.calls("userdel"), []);
    });

    it("empties a folder that is a mount point", () => {
        put(leaves.member);
        node.stub(
            "rm",
            'if [[ $line == */var/lib/etcd ]]; then "$TOOLS/rm" -r "${!#}/member"; exit 1; fi; exec "$TOOLS/rm" "$@"',
        );

        const run = resetNode();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual([node.exists("/var/lib/etcd"), node.exists("/var/lib/etcd/member")], [true, false]);
    });

    it("reports what cannot be removed, and keeps the records for the next run", () => {
        put(leaves.member);
        node.stub("rm", '[[ $line != */var/lib/etcd ]] || exit 1; exec "$TOOLS/rm" "$@"');

        const run = resetNode();

        assert.match(run.stderr, /seen: {4}\S*\/var\/lib\/etcd cannot be removed\n/);
        assert.ok(node.exists(`${records}/etcd`));
        node.unstub("rm");
        assert.equal(resetNode().status, 0);
        assert.deepEqual(node.files(), before);
    });

    describe("with mounts", () => {
        const volume = "/var/lib/kubelet/pods/1/volumes/nfs/with\\040space";
        const lines = [
            "tmpfs /var/lib/kubelet/pods/1 tmpfs rw 0 0",
            `nas:/data ${volume} nfs4 rw 0 0`,
            "overlay /run/containerd/io.containerd.runtime.v2.task/k8s.io/1/rootfs overlay rw 0 0",
            "nsfs /run/netns/cni-1 nsfs rw 0 0",
            "nsfs /run/netns/other nsfs rw 0 0",
            "/dev/sdb /var/lib/containerd ext4 rw 0 0",
        ];

        beforeEach(() => {
            put(leaves.worker);
            node.write(mounts, `${lines.join("\n").replace(/ \//g, ` ${node.path("/")}`)}\n`);
        });

        it("unmounts what Kubernetes has mounted, the innermost first, and nothing else", () => {
            node.stub("umount", `[[ $line != *containerd* ]] || : >'${node.path(mounts)}'`);

            resetNode();

            assert.deepEqual(
                node.calls("umount").map((line) => line.replace(node.path("/"), "/")),
                [
                    "umount --lazy /var/lib/kubelet/pods/1/volumes/nfs/with space",
                    "umount --lazy /var/lib/kubelet/pods/1",
                    "umount --lazy /run/netns/cni-1",
                    "umount --lazy /run/containerd/io.containerd.runtime.v2.task/k8s.io/1/rootfs",
                ],
            );
        });

        it("removes nothing while something is still mounted", () => {
            node.stub("umount", "echo 'umount: target is busy' >&2; exit 32");

            const run = resetNode();

            assert.match(run.stderr, /seen: {4}\S*with\\040space is still mounted\n/);
            assert.ok(node.exists("/var/lib/kubelet/config.yaml"));
        });
    });

    describe("during network cleanup", () => {
        const rules = [
            "# Generated by iptables-save",
            "*mangle",
            ":PREROUTING ACCEPT [0:0]",
            ":KUBE-KUBELET-CANARY - [0:0]",
            "COMMIT",
            "*filter",
            ":INPUT ACCEPT [0:0]",
            ":OTHERS - [0:0]",
            '-A INPUT -m comment --comment "lets -j KUBE in" -j OTHERS',
            "COMMIT",
            "*nat",
            ":POSTROUTING ACCEPT [0:0]",
            ":FLANNEL-POSTRTG - [0:0]",
            ":CNI-HOSTPORT-DNAT - [0:0]",
            '-A POSTROUTING -m comment --comment "flanneld masq" -j FLANNEL-POSTRTG',
            "-A FLANNEL-POSTRTG -j RETURN",
            "-A POSTROUTING -s 192.168.0.0/16 -j MASQUERADE",
            "COMMIT",
        ];

        beforeEach(() => {
            put(leaves.worker);
        });

        it("removes only Kubernetes' iptables chains", () => {
            node.stub("iptables-save", `printf '%s\\n' ${rules.map((line) => `'${line}'`).join(" ")}`);
            node.stub("iptables-restore", 'cat >"$LOG/restored"');

            assert.equal(resetNode().status, 0);

            assert.deepEqual(node.calls("iptables-restore"), ["iptables-restore --noflush"]);
            assert.deepEqual(node.read("../log/restored").trim().split("\n"), [
                "*mangle",
                "-F KUBE-KUBELET-CANARY",
                "-X KUBE-KUBELET-CANARY",
                "COMMIT",
                "*nat",
                '-D POSTROUTING -m comment --comment "flanneld masq" -j FLANNEL-POSTRTG',
                "-F FLANNEL-POSTRTG",
                "-F CNI-HOSTPORT-DNAT",
                "-X FLANNEL-POSTRTG",
                "-X CNI-HOSTPORT-DNAT",
                "COMMIT",
            ]);
        });

        it("skips ip6tables-restore if there are no Kubernetes chains", () => {
            node.stub("ip6tables-save", "echo '*nat'; echo ':INPUT ACCEPT [0:0]'; echo COMMIT");
            node.stub("ip6tables-restore");

            assert.equal(resetNode().status, 0);
            assert.deepEqual(node.calls("ip6tables-restore"), []);
        });

        it("reports that iptables rules could not be deleted", () => {
            node.stub("iptables-save", "echo '*nat'; echo ':KUBE-SERVICES - [0:0]'; echo COMMIT");
            node.stub("iptables-restore", "exit 4");

            assert.match(resetNode().stderr, /seen: {4}iptables could not delete the rules that Kubernetes added\n/);
        });

        it("removes the Kubernetes interfaces and nftables tables that exist", () => {
            ["cni0", "flannel.1", "eth0"].forEach((name) => {
                node.write(`/sys/class/net/${name}`);
            });
            node.stub("nft", { "ip kube-proxy": "", "ip flannel-ipv4": "", "network-policies": "", "": "exit 1" });

            assert.equal(resetNode().status, 0);

            assert.deepEqual(node.calls("ip "), ["ip link delete cni0", "ip link delete flannel.1"]);
            assert.deepEqual(node.calls("nft delete"), [
                "nft delete table ip kube-proxy",
                "nft delete table ip flannel-ipv4",
                "nft delete table inet kube-network-policies",
            ]);
        });
    });

    function put(files: readonly string[]): void {
        node.write(mark, "prod 1a2b\n");
        files.forEach((file) => {
            node.write(file, "# Written by pulumi-kubeadm.\n");
        });
    }

    function resetNode(): Run {
        return node.run(claim, values, "delete");
    }
});
