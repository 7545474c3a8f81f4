import assert from "node:assert/strict";
import {
    allButControlPlane,
    certificate,
    certificates,
    kubeconfigWith,
    manifest,
    manifests,
    phases,
    type RunningNode,
    runningNode,
    state,
    wanted,
} from "../../../support/runningNode";
import { type Functions, nothing } from "../../../support/withFunctions";

const apiServer = `${certificates}/apiserver.crt`;
const record = `${state}/cert-sans`;
const names = ["127.0.0.1", "api.example.com"];
const soon = inDays(89);
const allRestart = [
    "stopping kube-apiserver",
    "stopping kube-controller-manager",
    "stopping kube-scheduler",
    "stopping etcd",
    "starting etcd",
    "starting kube-apiserver",
    "starting kube-controller-manager",
    "starting kube-scheduler",
];
const all = "restarting etcd kube-apiserver kube-controller-manager kube-scheduler";
const made = ["reissuing the API server's certificate with the new SANs", "restarting kube-apiserver"];
/** Prints the components instead of restarting them. */
const restarts = {
    ...nothing("wait_for_other_control_planes", "reconcile_cluster_config"),
    restart_static_pods: 'phase "restarting $*"',
};

describe("a control plane's certificates, in the settle step,", () => {
    let node: RunningNode;

    beforeEach(() => {
        node = controlPlane(restarts);
    });

    it("of etcd are reissued once when SANs are added, and once when they are removed", () => {
        const issued = certificate("2999-03-01", "etcd.test");
        for (const file of ["server.crt", "server.key", "peer.crt", "peer.key"]) {
            node.write(`${wanted}/${file}`, issued);
        }

        const runs = [["etcd.test"], ["etcd.test"], []].map((sans) => node.settle({ ETCD_CERT_SANS: sans }));

        assert.deepEqual(
            runs.map(({ stdout, stderr }) => stderr + (stdout.match(/reissuing|restarting/g) ?? []).join()),
            ["reissuing", "", "reissuing"],
        );
        assert.equal(node.read(`${certificates}/etcd/peer.crt`), issued);
    });

    it("of etcd stay in place if kubeadm cannot reissue them", () => {
        assert.equal(node.settle({ ETCD_CERT_SANS: ["etcd.test"] }).status, 97);
        assert.equal(node.read(`${certificates}/etcd/server.crt`), certificate("2999-01-02"));
    });

    function controlPlane(functions: Functions): RunningNode {
        const node = runningNode("control-plane", { ...allButControlPlane, ...functions });
        node.write(`${wanted}/renewed/pki/apiserver.crt`, certificate("2999-02-01", ...names));
        node.write(`${wanted}/renewed/pki/etcd/server.crt`, certificate("2999-02-02"));
        node.write(`${wanted}/renewed/admin.conf`, kubeconfigWith(certificate("2999-02-03")));
        return node;
    }

    it("are reconciled again even if `install` cannot overwrite a file from a pipe", () => {
        node.settle();
        node.stub("install", `[[ $line != *" /dev/stdin "* || ! -e \${!#} ]] || exit 1; exec "$TOOLS/install" "$@"`);

        const run = node.settle();

        assert.deepEqual([run.status, run.stderr], [0, ""]);
        assert.equal(node.read(record), `${names.join(" ")}\n`);
    });

    const ofEtcd = ["etcd/server", "etcd/peer", "etcd/healthcheck-client", "apiserver-etcd-client"];
    const ending = [
        ...["apiserver", "apiserver-kubelet-client", "front-proxy-client", ...ofEtcd].map((name) => ({
            file: `pki/${name}.crt`,
            text: (ends: string) => certificate(ends, ...names),
        })),
        ...["admin", "controller-manager", "scheduler"].map((name) => ({
            file: `${name}.conf`,
            text: (ends: string) => kubeconfigWith(certificate(ends)),
        })),
    ];

    ending.forEach(({ file, text }) => {
        it(`are all renewed, and all components restart, when ${file} expires soon`, () => {
            node.write(`/etc/kubernetes/${file}`, text(soon));
            node.write(`${wanted}/renewed/${file}`, text("2999-02-01"));

            const run = node.settle();

            assert.equal(run.stderr, "");
            assert.deepEqual(phases(run).slice(1), ["renewing certificates", all, "certificates end 2999-02-01"]);
            assert.deepEqual(
                node.kubeadm().filter((line) => line.startsWith("certs")),
                ["certs renew all"],
            );
            assert.equal(node.exists(`${state}/restart`), false);
        });
    });

    it("are left alone outside the renewal window", () => {
        node.write(apiServer, certificate(inDays(92), ...names));

        assert.deepEqual(phases(node.settle()).slice(1), [`certificates end ${inDays(92)}`]);
    });

    it("are left alone when only the program's client certificate for external etcd expires soon", () => {
        const client = certificate(soon);
        node.remove(`${certificates}/etcd/ca.key`);

        const run = node.settle({
            FILE_PATHS: ["pki/apiserver-etcd-client.crt"],
            FILE_MODES: ["0644"],
            FILE_CONTENTS: [client],
        });

        assert.deepEqual(phases(run).slice(1), ["certificates end 2999-01-01"]);
        assert.equal(node.read(`${certificates}/apiserver-etcd-client.crt`).trim(), client.trim());
    });

    const own = [
        { title: "expires soon", text: certificate(soon) },
        { title: "cannot be read", text: "no certificate" },
    ];

    own.forEach(({ title, text }) => {
        it(`are left alone when one that is not kubeadm's ${title}`, () => {
            node.write(`${certificates}/public.crt`, text);
            node.write(`${certificates}/sni/apiserver.crt`, text);

            assert.deepEqual(phases(node.settle()).slice(1), ["certificates end 2999-01-01"]);
        });
    });

    it("are renewed on every upgrade, as kubeadm does", () => {
        node = controlPlane({});
        node.write(`${manifests}/kube-apiserver.yaml`, manifest("old", "1.36.4"));

        const run = node.settle();

        assert.deepEqual(phases(run).slice(1, -1), [
            "renewing certificates",
            "taking a snapshot of etcd",
            ...allRestart,
        ]);
    });

    it("cause all components to restart if an interrupted run renewed them", () => {
        node.write(`${state}/restart`, "etcd\nkube-apiserver\nkube-controller-manager\nkube-scheduler\n");

        const run = node.settle();

        assert.deepEqual(phases(run).slice(1, -1), [all]);
        assert.equal(node.exists(`${state}/restart`), false);
    });

    const renamed = [
        { title: "has a new name", described: [...names, "k8s.example.com"] },
        { title: "has a new address", described: [...names, "10.9.9.9"] },
        { title: "loses a name", described: ["127.0.0.1"] },
    ];

    renamed.forEach(({ title, described }) => {
        it(`are reissued only for the API server when it ${title}`, () => {
            node.write(`${wanted}/apiserver.crt`, certificate("2999-01-01", ...described));

            const run = node.settle({ CERT_SANS: described });

            assert.equal(run.stderr, "");
            assert.deepEqual(phases(run).slice(1, -1), made);
            assert.equal(node.read(record), `${described.join(" ")}\n`);
            assert.equal(phases(node.settle({ CERT_SANS: described })).length, 2);
        });
    });

    it("are reissued if there is no SAN record and the certificate lacks a name", () => {
        const described = [...names, "k8s.example.com"];
        node.remove(record);
        node.write(`${wanted}/apiserver.crt`, certificate("2999-01-01", ...described));

        assert.deepEqual(phases(node.settle({ CERT_SANS: described })).slice(1, -1), made);
    });

    it("are reissued if an interrupted run deleted the old certificate", () => {
        node.remove(apiServer);
        node.remove(record);
        node.write(`${wanted}/apiserver.crt`, certificate("2999-01-01", ...names));

        assert.deepEqual(phases(node.settle()).slice(1, -1), [
            "reissuing the missing certificate apiserver",
            "restarting kube-apiserver",
        ]);
    });

    it("are left alone if there is no SAN record but the certificate has all names", () => {
        node.remove(record);

        const run = node.settle();

        assert.equal(phases(run).length, 2);
        assert.equal(node.read(record), "127.0.0.1 api.example.com\n");
        assert.equal(node.mode(record), "600");
    });

    for (const [file, phase, restart] of [
        ["pki/front-proxy-client.key", "certs front-proxy-client", "kube-apiserver\n"],
        ["pki/etcd/peer.crt", "certs etcd-peer", undefined],
        ["scheduler.conf", "kubeconfig scheduler", "kube-scheduler\n"],
        ["admin.conf", "kubeconfig admin", undefined],
    ] as const) {
        it(`get a new ${file} if it is missing`, () => {
            node = controlPlane({ main: "start_log settle; reissue_missing_certificates" });
            node.stub("kubeadm");
            node.remove(`/etc/kubernetes/${file}`);

            assert.equal(node.settle().status, 0);
            assert.deepEqual(node.kubeadm(), [`init phase ${phase}`]);
            assert.equal(node.files()[`${state}/restart`], restart);
        });
    }

    it("get no etcd certificates if etcd is external, even though they are missing", () => {
        node = controlPlane({ main: "reissue_missing_certificates" });
        node.remove(`${certificates}/etcd`);

        assert.deepEqual([node.settle().status, node.kubeadm()], [0, []]);
    });

    it("have their earliest expiry date printed", () => {
        node.write(`${certificates}/etcd/server.crt`, certificate("2998-12-31"));

        assert.equal(phases(node.settle()).at(-1), "certificates end 2998-12-31");
    });
});

function inDays(days: number): string {
    return new Date(Date.now() + days * 24 * 3600 * 1000).toISOString().slice(0, "2026-11-21".length);
}
