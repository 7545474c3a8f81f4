import assert from "node:assert/strict";
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { Status } from "../../../../cli/commands/status/status";
import { shortenCertificate } from "../../support/certificates";
import { waitFor } from "../../support/command";
import { assertAdviceWorks } from "../../support/repairs";
import { statusOf, wrong } from "../../support/status";
import { cluster, withWorkers } from "../../support/dayTwoCluster";

const manifests = "/etc/kubernetes/manifests";
const pki = "/etc/kubernetes/pki";

describe("npm run status", () => {
    before(async () => {
        await cluster.ensure(withWorkers(2));
        await isHealthy();
    });

    it("reports a healthy cluster, using one connection per machine", async () => {
        const before = await cluster.sshConnections();

        const { code, stdout } = await cluster.status();

        assert.equal(code, 0, stdout);
        assert.match(stdout, new RegExp(`^${cluster.stack}: healthy\n`));
        const connections = Object.entries(await cluster.sshConnections()).map(([name, count]) => [
            name,
            count - (before[name] ?? 0),
        ]);
        assert.deepEqual(
            connections,
            Object.keys(before).map((name) => [name, 1]),
        );
    });

    it("describes the cluster as JSON, and as an HTML page with a diagram", async () => {
        const status = await statusOf(cluster);

        const nodes = await cluster.readyNodes();
        assert.deepEqual(status.nodes.map(({ name }) => name).sort(), nodes);
        assert.deepEqual(status.etcd.map(({ state }) => state).sort(), ["follower", "follower", "leader"]);
        assert.deepEqual(
            status.backends.map(({ name, state }) => `${name} ${state}`),
            ["control-plane-1 UP", "control-plane-2 UP", "control-plane-3 UP"],
        );
        assert.deepEqual(
            status.drift.map(({ machine, files }) => [machine, (files ?? 0) > 0]),
            status.drift.map(({ machine }) => [machine, true]),
        );
        const page = join(cluster.folder, "status.html");
        assert.match(readFileSync(page, "utf8"), /<svg .*control-plane-1.*<\/svg>/s);
        assert.equal(statSync(page).mode & 0o777, 0o600);
    });

    it("reports a stopped kubelet", async () => {
        await cluster.onMachine("worker-1", "systemctl stop kubelet");
        try {
            const status = await statusOf(cluster);

            assert.ok(wrong(status).includes("worker-1: kubelet is not running (inactive)"), show(status));
            assert.equal(status.exitCode, 1);
        } finally {
            await cluster.onMachine("worker-1", "systemctl start kubelet");
        }
        await isHealthy();
    });

    it("reports a manifest that was changed by hand", async () => {
        const file = `${manifests}/kube-scheduler.yaml`;
        await cluster.onMachine("control-plane-2", `cp -p ${file} /root/kept.yaml; echo '# by hand' >>${file}`);
        try {
            const status = await statusOf(cluster);

            assert.deepEqual(wrong(status), [`control-plane-2: ${file} was changed`]);
            assert.equal(status.exitCode, 1);
        } finally {
            await cluster.onMachine("control-plane-2", `mv /root/kept.yaml ${file}`);
        }
        await isHealthy();
    });

    it("reports an etcd member that is down", async () => {
        const file = `${manifests}/etcd.yaml`;
        await cluster.onMachine("control-plane-3", `mv ${file} /root/kept.yaml`);
        try {
            const status = await waitFor("the member to be down", 120, async () => {
                const each = await statusOf(cluster);
                return each.etcd.some(({ name, state }) => name === "control-plane-3" && state === "down")
                    ? each
                    : undefined;
            });

            assert.ok(wrong(status).some((line) => line.startsWith("control-plane-3: etcd is not healthy: ")));
            assert.ok(wrong(status).includes(`control-plane-3: ${file} is missing`), show(status));
            assert.deepEqual(
                status.etcd.map(({ name, health }) => `${name} ${health}`),
                ["control-plane-1 healthy", "control-plane-2 healthy", "control-plane-3 wrong"],
            );
            assert.equal(status.exitCode, 1);
        } finally {
            await cluster.onMachine("control-plane-3", `mv /root/kept.yaml ${file}`);
        }
        await isHealthy();
    });

    it("repairs etcd after two of three manifests were deleted, and keeps its data", async () => {
        await cluster.kubectl(["create", "configmap", "before-repair"]);
        const script = `rm ${manifests}/etcd.yaml; while pgrep --exact etcd; do sleep 1; done`;

        await assertAdviceWorks(
            cluster,
            ["control-plane-2", "control-plane-3"].map((on) => ({
                on,
                script,
                finding: new RegExp(`^${on}: .*etcd.yaml is missing`),
            })),
        );

        await cluster.kubectl(["delete", "configmap", "before-repair"]);
    });

    it("clears the NOSPACE alarm of three members", () => {
        const script = `cd ${pki}/etcd; id=$(etcd endpoint status --write-out fields | sed -n 's/^"MemberID" : //p')
            curl --fail --cacert ca.crt --cert server.crt --key server.key https://127.0.0.1:2379/v3/maintenance/alarm \\
                --data '{"action": "ACTIVATE", "alarm": "NOSPACE", "memberID": "'$id'"}'`;
        return assertAdviceWorks(cluster, [{ script, finding: /alarm NOSPACE/ }]);
    });

    it("reports a failed scheduled etcd snapshot", async () => {
        const unit = "pulumi-kubeadm-etcd-snapshot";
        const settings = "/usr/local/lib/pulumi-kubeadm/etcd-snapshot.conf";
        await cluster.onMachine("control-plane-1", `mv ${settings} /root/kept.conf; systemctl start ${unit} || true`);
        try {
            const status = await statusOf(cluster);

            assert.deepEqual(wrong(status), [
                "control-plane-1: the last scheduled snapshot of etcd failed (exit-code)",
                `control-plane-1: ${settings} is missing`,
            ]);
            assert.equal(status.exitCode, 1);
        } finally {
            await cluster.onMachine("control-plane-1", `mv /root/kept.conf ${settings}; systemctl start ${unit}`);
        }
        await isHealthy();
    });

    it("reports a certificate that expires in 20 days, unless --certificate-days is lower", async () => {
        const file = `${pki}/apiserver.crt`;
        await shortenCertificate(cluster, "control-plane-2", 21);
        try {
            const status = await statusOf(cluster);
            const withFewerDays = await cluster.status("--certificate-days", "10");

            assert.deepEqual(
                wrong(status).map((line) => line.replace(/, on .*/, "")),
                [`control-plane-2: ${file} expires in 20 days`],
            );
            assert.equal(status.exitCode, 1);
            assert.equal(withFewerDays.code, 0, withFewerDays.stdout);
        } finally {
            await cluster.onMachine("control-plane-2", `mv /root/kept.crt ${file}`);
        }
        await isHealthy();
    });
});

function show(status: Status): string {
    return JSON.stringify(status.findings, undefined, 2);
}

async function isHealthy(): Promise<void> {
    await waitFor("a healthy cluster", 180, async () => {
        const status = await statusOf(cluster);
        if (status.exitCode !== 0) {
            throw new Error(show(status));
        }
        return true;
    });
}
