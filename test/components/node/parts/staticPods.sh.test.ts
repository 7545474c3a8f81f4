import assert from "node:assert/strict";
import {
    allButControlPlane,
    certificate,
    type Component,
    cluster,
    down,
    etcdMembers,
    images,
    manifest,
    manifests,
    phases,
    refusal,
    type RunningNode,
    runningNode,
    state,
    wanted,
} from "../../../support/runningNode";
import { nothing } from "../../../support/withFunctions";

const old = { etcd: "old", "kube-apiserver": "old", "kube-controller-manager": "old", "kube-scheduler": "old" };
const log = "/var/log/pods/kube-system_kube-apiserver-control-plane-1_1/kube-apiserver/0.log";

describe("a control plane's static pods, in the settle step,", () => {
    let node: RunningNode;

    beforeEach(() => {
        node = runningNode("control-plane", {
            ...allButControlPlane,
            ...nothing("print_certificate_expiry", "reconcile_cluster_config"),
        });
    });

    const changes = [
        {
            title: "only the API server when its flags change",
            changed: ["kube-apiserver"],
            expected: ["stopping kube-apiserver", "starting kube-apiserver"],
        },
        {
            title: "only the scheduler when its flags change",
            changed: ["kube-scheduler"],
            expected: ["stopping kube-scheduler", "starting kube-scheduler"],
        },
        {
            title: "etcd while the API server is stopped",
            changed: ["etcd"],
            expected: [
                "taking a snapshot of etcd",
                "stopping kube-apiserver",
                "stopping etcd",
                "starting etcd",
                "starting kube-apiserver",
            ],
        },
        {
            title: "in dependency order when all of them change",
            changed: ["kube-scheduler", "kube-controller-manager", "kube-apiserver", "etcd"],
            expected: [
                "taking a snapshot of etcd",
                "stopping kube-apiserver",
                "stopping kube-controller-manager",
                "stopping kube-scheduler",
                "stopping etcd",
                "starting etcd",
                "starting kube-apiserver",
                "starting kube-controller-manager",
                "starting kube-scheduler",
            ],
        },
    ] as const;

    changes.forEach(({ title, changed, expected }) => {
        it(`restart ${title}`, () => {
            changed.forEach((component) => {
                node.kubeadmWrites(component, manifest("new"));
            });

            const run = node.settle();

            assert.equal(run.stderr, "");
            assert.deepEqual(phases(run).slice(1), expected);
            assert.deepEqual(node.running(), { ...old, ...Object.fromEntries(changed.map((each) => [each, "new"])) });
            assert.equal(node.exists(`${state}/replaced`), false);
        });
    });

    it("all stay stopped until the kubelet has forgotten them", () => {
        node = runningNode("control-plane", {
            ...allButControlPlane,
            ...nothing("print_certificate_expiry", "reconcile_cluster_config"),
            wait_for_kubelet_cleanup: 'phase "pausing beside $(ls "$manifests" | paste -sd,)"',
        });
        node.kubeadmWrites("etcd", manifest("new"));

        assert.deepEqual(phases(node.settle()).slice(3, 6), [
            "stopping etcd",
            "pausing beside kube-controller-manager.yaml,kube-scheduler.yaml",
            "starting etcd",
        ]);
    });

    it("have files deleted that only their previous flags used", () => {
        node.write(`${state}/files/before/audit.yaml`);

        const run = node.settle({
            FILE_PATHS: ["pulumi-kubeadm/files/now/audit.yaml"],
            FILE_MODES: ["0600"],
            FILE_CONTENTS: ["kind: Policy"],
        });

        assert.equal(run.stderr, "");
        assert.equal(node.read(`${state}/files/now/audit.yaml`), "kind: Policy\n");
        assert.equal(node.mode(`${state}/files/now/audit.yaml`), "600");
        assert.equal(node.exists(`${state}/files/before`), false);
    });

    const snapshots: { title: string; changed: Component; version?: string; expected: string[] }[] = [
        {
            title: "named before-etcd-settings when etcd's settings change",
            changed: "etcd",
            expected: ["etcd-snapshot before-etcd-settings"],
        },
        {
            title: "named after the new version in an upgrade",
            changed: "kube-apiserver",
            version: "1.36.4",
            expected: ["etcd-snapshot before-v1.37.1"],
        },
        { title: "skipped when only an API server flag changes", changed: "kube-apiserver", expected: [] },
    ];
    snapshots.forEach(({ title, changed, version, expected }) => {
        it(`restart, with a prior etcd snapshot ${title}`, () => {
            node.write(`${manifests}/${changed}.yaml`, manifest("old", version));
            node.write(`${wanted}/renewed/pki/etcd/server.crt`, certificate("2999-01-01"));
            node.kubeadmWrites(changed, manifest("new"));

            const run = node.settle();

            assert.equal(run.stderr, "");
            assert.deepEqual(node.calls("etcd-snapshot"), expected);
        });
    });

    describe("during an upgrade", () => {
        const image = "registry.k8s.io/x:v1.37.1";
        const registries = { MIRROR: "https://mirror.example" };
        const pulls = () => node.kubeadm().filter((line) => line === "config images pull").length;

        beforeEach(() => {
            node.write(`${manifests}/kube-apiserver.yaml`, manifest("old", "1.36.4"));
            node.write(`${wanted}/renewed/pki/etcd/server.crt`, certificate("2999-01-01"));
        });

        it("have their images pulled from registries before anything else is done", () => {
            const run = node.settle(registries);

            assert.equal(run.stderr, "");
            assert.deepEqual(phases(run).slice(1, 5), [
                "pulling images",
                "renewing certificates",
                "taking a snapshot of etcd",
                "stopping kube-apiserver",
            ]);
            assert.equal(pulls(), 1);
        });

        it("have custom images pulled with containerd's registry configuration", () => {
            const own = "registry.example/etcd:3.6.15";
            node.kubeadmWrites("etcd", `spec:\n  containers:\n  - image: ${own}\n`);

            assert.equal(node.settle(registries).stderr, "");
            assert.match(
                node.calls("ctr").join("\n"),
                new RegExp(` images pull --hosts-dir \\S*/etc/containerd/certs.d ${own}\n`),
            );
        });

        it("stay unchanged when an image cannot be pulled, and the error names image and registry", () => {
            const words = `error: failed to pull image "${image}": failed to do request: Head "https://registry.k8s.io/v2/x": i/o timeout`;
            node.write(refusal, `${words}\n`);

            const run = node.settle(registries);

            assert.equal(run.status, 97);
            assert.ok(
                run.stderr.includes(`  seen:    ${words}\n  cause:   an image could not be pulled\n`),
                run.stderr,
            );
            assert.match(node.read(`${manifests}/kube-apiserver.yaml`), /v1\.36\.4/);
            assert.equal(node.exists(`${state}/restart`), false);
            assert.deepEqual(
                node.kubeadm().filter((line) => line.startsWith("certs")),
                [],
            );
        });

        it("pull no image that is already present", () => {
            node.write(images, `registry.k8s.io/pause:3.10.2\n${image}\n`);

            assert.equal(node.settle(registries).stderr, "");
            assert.equal(pulls(), 0);
        });

        it("pull nothing with a file:// mirror", () => {
            assert.equal(node.settle().stderr, "");
            assert.equal(pulls(), 0);
        });
    });

    it("pull no images for a flag change", () => {
        node.write(images, "registry.k8s.io/x:v1.37.1\n");
        node.kubeadmWrites("kube-scheduler", manifest("new"));

        assert.equal(node.settle({ MIRROR: "https://mirror.example" }).stderr, "");
        assert.ok(!node.kubeadm().includes("config images pull"));
        assert.equal(node.calls("ctr").filter((line) => line.includes(" pull ")).length, 0);
    });

    it("do not restart when no snapshot can be taken", () => {
        node.kubeadmWrites("etcd", manifest("new"));
        node.stub("etcd-snapshot", "echo no snapshot of etcd: no space left >&2; exit 1");

        const run = node.settle();

        assert.equal(run.status, 97);
        assert.match(
            run.stderr,
            /seen: {4}could not take an etcd snapshot\n[^]* {4}no snapshot of etcd: no space left\n/,
        );
        assert.deepEqual(node.running(), old);
    });

    it("do not restart if only etcd's --initial-cluster flags differ", () => {
        const lines = "    - --initial-cluster=a=https://10.0.0.11:2380\n    - --initial-cluster-state=existing\n";
        node.write(`${manifests}/etcd.yaml`, `${manifest("old")}${lines}`);

        const run = node.settle();

        assert.equal(phases(run).length, 1);
        assert.match(node.read(`${manifests}/etcd.yaml`), /initial-cluster-state=existing/);
    });

    it("do not restart when another control plane is not ready, since etcd could lose its quorum", () => {
        node.kubeadmWrites("etcd", manifest("new"));
        node.write(down, "10.0.0.13:6443/readyz");

        const run = node.settle();

        assert.equal(run.status, 97);
        assert.match(run.stderr, /waited 300 s for the other control planes to be healthy/);
        assert.match(
            run.stderr,
            /seen: {4}another control plane is not healthy: refused\nthe API server at 10\.0\.0\.13 is/,
        );
        assert.deepEqual(node.running(), old);
        assert.deepEqual(
            node.calls("ctr").filter((line) => !/ (containers|tasks) list/.test(line)),
            ["ctr --namespace k8s.io images list --quiet"],
        );
    });

    it("do not restart when the other control planes cannot be listed", () => {
        node.kubeadmWrites("etcd", manifest("new"));
        node.write(down, "get nodes");

        const run = node.settle();

        assert.match(run.stderr, /refused\ncould not list the control planes\n/);
        assert.deepEqual(node.running(), old);
    });

    it("restart if no API server answers, since the broken one may be the only one", () => {
        node.write(`${manifests}/kube-apiserver.yaml`, manifest("broken"));
        node.write(down, "get nodes");

        const run = node.settle();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(node.running(), old);
    });

    const quorums = [
        {
            title: "another control plane is missing and has no Node",
            members: etcdMembers(11, 12),
            seen: /seen: {4}etcd would lose its quorum: 2 of 3 configured members can vote: control-plane-11 control-plane-12\n/,
        },
        {
            title: "another member is still a learner",
            members: etcdMembers(11, 12) + etcdMembers(13).replace("false", "true"),
            seen: /seen: {4}etcd would lose its quorum: 2 of 3 configured members can vote: control-plane-11 control-plane-12\n/,
        },
        {
            title: "another member has not started",
            members: etcdMembers(11, 12) + "3c4d, unstarted, , https://10.0.0.13:2380, , false\n",
            seen: /seen: {4}etcd would lose its quorum: an etcd member has not started\n/,
        },
        {
            title: "another member is not healthy",
            members: etcdMembers(11, 12, 13),
            silent: "https://10.0.0.12:2379,https://10.0.0.13:2379",
            seen: /seen: {4}etcd would lose its quorum: refused\n/,
        },
    ];

    quorums.forEach(({ title, members, silent = "nothing", seen }) => {
        it(`do not restart, though a snapshot is taken, when ${title}`, () => {
            node.kubeadmWrites("etcd", manifest("new"));
            node.write(`${cluster}/members`, members);
            node.write(down, silent);

            const run = node.settle();

            assert.equal(run.status, 97);
            assert.match(run.stderr, /waited 900 s for etcd to have a quorum without control-plane-1/);
            assert.match(run.stderr, seen);
            assert.deepEqual(node.running(), old);
            assert.deepEqual(node.calls("etcd-snapshot"), ["etcd-snapshot before-etcd-settings"]);
        });
    });

    it("restart once the missing control plane has rejoined etcd", () => {
        node.kubeadmWrites("etcd", manifest("new"));
        const isBack = `[[ $(grep -c 'member list' "$LOG/calls") -lt 3 ]] || echo '${etcdMembers(13)}'`;
        node.stub("etcdctl", { "member list": `printf '${etcdMembers(11, 12)}'; ${isBack}` });

        const run = node.settle();

        assert.equal(run.status, 0, run.stderr);
        assert.match(run.stdout, /^control-plane-1: waiting until etcd has a quorum without this member$/m);
        assert.deepEqual(node.running(), { ...old, etcd: "new" });
    });

    const sizes = [
        { title: "is the only one", members: etcdMembers(11), declared: "1" },
        { title: "is part of a scale-down from three to one", members: etcdMembers(11, 12, 13), declared: "1" },
    ];

    sizes.forEach(({ title, members, declared }) => {
        it(`restart if the control plane ${title}`, () => {
            node.kubeadmWrites("etcd", manifest("new"));
            node.write(`${cluster}/members`, members);
            node.write(`${cluster}/declared`, declared);

            assert.equal(node.settle().stderr, "");
            assert.deepEqual(node.running(), { ...old, etcd: "new" });
        });
    });

    it("restart without a quorum check if the local etcd member is down", () => {
        node.write(`${manifests}/etcd.yaml`, manifest("broken"));
        node.write(`${cluster}/members`, etcdMembers(11, 12));

        const run = node.settle();

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(node.running(), old);
        assert.deepEqual(node.calls("etcdctl"), []);
    });

    it("are all rolled back when one does not come up, and its log is shown", () => {
        node.kubeadmWrites("kube-apiserver", manifest("broken"));
        node.kubeadmWrites("kube-scheduler", manifest("new"));
        node.write(log, "I1 starting\nE2 unknown flag: --flag\n");

        const run = node.settle();

        assert.equal(run.status, 97);
        assert.match(run.stderr, /FAILED {2}control-plane-1, while: starting kube-apiserver\n/);
        assert.match(
            run.stderr,
            /seen: {4}kube-apiserver did not become healthy with its changed manifest: I1 starting\nE2 unknown flag: --flag\n/,
        );
        assert.deepEqual(node.running(), old);
    });

    it("fail without the full wait when they crash-loop", () => {
        const journal = (component: string, ...pauses: readonly string[]) => {
            const lines = pauses.map((pause) => `back-off ${pause} restarting failed container=${component} pod=x`);
            node.stub("journalctl", `case $line in *kubelet*) echo '${lines.join("\n")}' ;; esac`);
            return node.settle().stderr;
        };
        node.kubeadmWrites("kube-apiserver", manifest("broken"));

        const waited = /waited 300 s for kube-apiserver to be healthy/;
        assert.match(journal("kube-scheduler", "10s", "20s", "40s"), waited);
        // Back-off from earlier crashes, which the kubelet remembers for ten minutes.
        assert.match(journal("kube-apiserver", "5m0s", "5m0s", "5m0s"), waited);
        const seen = journal("kube-apiserver", "10s", "20s", "40s");
        assert.doesNotMatch(seen, waited);
        assert.match(seen, /FAILED {2}control-plane-1, while: starting kube-apiserver\n/);
        assert.deepEqual(node.running(), old);
    });

    it("are rolled back when etcd does not answer the API server, and no flag is blamed", () => {
        node.kubeadmWrites("kube-apiserver", manifest("new"));
        node.stub("curl", {
            "127.0.0.1:6443/readyz": "printf '[+]ping ok\\n[-]etcd failed: reason withheld\\n500'",
            ":6443": "printf '\\n200'",
            SHA256SUMS: `cp '${node.path("/opt/mirror/SHA256SUMS")}' '${node.path("/run/pulumi-kubeadm.sums")}'`,
        });

        const run = node.settle();

        assert.match(run.stderr, /waited 300 s for .* healthy; last seen: \[-\]etcd failed: reason withheld\n/);
        assert.match(
            run.stderr,
            /cause: {3}etcd does not answer: its disk is slow, or too few members are running; the change/,
        );
        assert.deepEqual(node.running(), old);
    });

    it("are updated once a broken manifest is fixed", () => {
        node.kubeadmWrites("kube-apiserver", manifest("broken"));
        assert.match(node.settle().stderr, /manifest: no log output\n/);
        node.kubeadmWrites("kube-apiserver", manifest("new"));

        assert.equal(node.settle().status, 0);
        assert.deepEqual(node.running(), { ...old, "kube-apiserver": "new" });
    });

    const interrupted = [
        { away: ["kube-apiserver"], expected: ["stopping kube-apiserver", "starting kube-apiserver"] },
        {
            away: ["kube-apiserver", "etcd"],
            expected: ["stopping kube-apiserver", "stopping etcd", "starting etcd", "starting kube-apiserver"],
        },
        {
            away: ["etcd"],
            expected: ["stopping kube-apiserver", "stopping etcd", "starting etcd", "starting kube-apiserver"],
        },
    ];

    interrupted.forEach(({ away, expected }) => {
        it(`are restored, then updated, after an interrupted run stopped ${away.join(" and ")}`, () => {
            away.forEach((component) => {
                node.remove(`${manifests}/${component}.yaml`);
                node.write(`${state}/replaced/${component}.yaml`, manifest("older"));
                node.write(`${state}/replaced/${component}.slice`, "kubepods-burstable-pod1.slice\n");
            });
            node.write(`${state}/cert-sans`, "127.0.0.1 api.example.com\n");

            const run = node.settle();

            assert.equal(run.status, 0, run.stderr);
            assert.deepEqual(
                phases(run).filter((line) => /^(stopp|start)ing /.test(line)),
                expected,
            );
            assert.deepEqual(node.running(), old);
            assert.equal(node.exists(`${state}/replaced`), false);
        });
    });

    it("are only restored if an interrupted run stopped one that is up to date", () => {
        node.remove(`${manifests}/kube-scheduler.yaml`);
        node.write(`${state}/replaced/kube-scheduler.yaml`, manifest("old"));

        const run = node.settle();

        assert.equal(run.stderr, "");
        assert.deepEqual(phases(run), [
            "reconciling the node's configuration",
            "restoring the manifest of kube-scheduler, which an interrupted update removed",
        ]);
        assert.deepEqual(node.running(), old);
        assert.equal(node.exists(`${state}/replaced/kube-scheduler.yaml`), false);
    });

    it("are never rolled back to a stale manifest from an interrupted run", () => {
        node.write(`${state}/replaced/etcd.yaml`, manifest("older"));

        assert.equal(node.settle().stderr, "");
        node.kubeadmWrites("kube-apiserver", manifest("broken"));

        assert.equal(node.settle().status, 97);
        assert.deepEqual(node.running(), old);
    });

    it("fail on every run until fixed, if an interrupted run started an unhealthy one", () => {
        node.write(`${state}/replaced/kube-apiserver.yaml`, manifest("old"));
        node.write(`${manifests}/kube-apiserver.yaml`, manifest("broken"));
        node.kubeadmWrites("kube-apiserver", manifest("broken"));
        node.write(log, "E2 unknown flag: --flag\n");

        const runs = [node.settle(), node.settle()];

        runs.forEach(({ stderr }) => {
            assert.match(stderr, /seen: {4}kube-apiserver is not healthy: E2 unknown flag: --flag\n/);
        });
        node.kubeadmWrites("kube-apiserver", manifest("new"));
        assert.equal(node.settle().status, 0);
        assert.deepEqual(node.running(), { ...old, "kube-apiserver": "new" });
    });

    it("do not start before the kubelet has removed the old pod", () => {
        node.kubeadmWrites("kube-scheduler", manifest("new"));
        node.stub("systemctl");

        const run = node.settle();

        assert.match(run.stderr, /waited 90 s for kube-scheduler to stop/);
        assert.match(run.stderr, /seen: {4}kube-scheduler does not stop\n/);
        assert.deepEqual(
            node.calls("systemctl is-active --quiet kubepods")[0]?.split(" ").at(-1),
            "kubepods-burstable-pod1.slice",
        );
        assert.deepEqual(node.running(), old);
    });

    it("are rolled back when the step times out during the restart", () => {
        node.kubeadmWrites("kube-apiserver", manifest("new"));
        node.kubeadmWrites("kube-scheduler", manifest("new"));
        node.stub("systemctl", { "is-active --quiet kubepods": 'kill -TERM "$SCRIPT"' });

        const run = node.settle({}, "export SCRIPT=$$");

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}the script timed out\n/);
        assert.deepEqual(node.running(), old);
    });

    it("are rolled back, unless already started, when a command fails during the restart", () => {
        node.kubeadmWrites("kube-apiserver", manifest("new"));
        node.kubeadmWrites("kube-scheduler", manifest("new"));
        node.stub("cp", { "kube-scheduler.new": "exit 1", "": 'exec "$TOOLS/cp" "$@"' });

        const run = node.settle();

        assert.equal(run.status, 97);
        assert.deepEqual(node.running(), { ...old, "kube-apiserver": "new" });
    });

    it("finish updating when the connection drops during the restart", () => {
        node.kubeadmWrites("kube-apiserver", manifest("new"));
        node.kubeadmWrites("kube-scheduler", manifest("new"));

        node.settle({}, "exec > >(sed '/stopping kube-apiserver/q') 2>&1");

        assert.deepEqual(node.running(), { ...old, "kube-apiserver": "new", "kube-scheduler": "new" });
    });

    it("are not treated as stopped while containerd does not answer", () => {
        node.kubeadmWrites("kube-scheduler", manifest("new"));
        node.stub("ctr", {
            "images list": "echo registry.k8s.io/pause:3.10.2",
            "": `[[ $(grep -c 'containers list' "$LOG/calls") == 1 ]] || exit 1`,
        });

        assert.match(node.settle().stderr, /seen: {4}kube-scheduler does not stop\n/);
    });
});
