import assert from "node:assert/strict";
import { change, isSettled, isSilent, underTraffic } from "../../support/change";
import { lines, run } from "../../support/command";
import { allMembersVote, machines, members } from "../../support/externalEtcd";
import { isHealthyWith } from "../../support/status";
import { cluster } from "../../support/etcdCluster";

describe("external etcd", () => {
    before(() => cluster.ensure());

    it("has three voting members, and needs no second update", async () => {
        await isSettled(cluster);

        await allMembersVote(cluster);
        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1"]);
    });

    it("restricts its data and keys to the etcd user, and rejects clients without a certificate", async () => {
        const kept = "stat --format '%n %U %a' /var/lib/etcd /etc/etcd/pki/server.key /etc/etcd/pki/peer.key";
        const user = `ps -o user= -p "$(pidof etcd)"`;
        const stranger = "curl --insecure --silent --output /dev/null https://127.0.0.1:2379/health || echo refused";

        assert.deepEqual(lines(await cluster.onMachine("etcd-2", `${kept}; ${user}; ${stranger}`)), [
            "/var/lib/etcd etcd 700",
            "/etc/etcd/pki/server.key etcd 600",
            "/etc/etcd/pki/peer.key etcd 600",
            "etcd",
            "refused",
        ]);
    });

    it("gives API servers a client certificate, but not the CA key", async () => {
        const files = "find /etc/kubernetes/pki -name '*etcd*' -type f -o -path '*/etcd/*' -type f | sort";

        assert.deepEqual(lines(await cluster.onMachine("control-plane-1", files)), [
            "/etc/kubernetes/pki/apiserver-etcd-client.crt",
            "/etc/kubernetes/pki/apiserver-etcd-client.key",
            "/etc/kubernetes/pki/etcd/ca.crt",
        ]);
    });

    it("replaces a member whose machine is dead", async () => {
        const before = await machines(cluster);
        await run("docker", ["kill", cluster.container("etcd-2")]);

        await change(cluster, { replace: ["etcd-2"] }, { machines: ["etcd-2"] });

        await allMembersVote(cluster);
        assert.deepEqual(changed(before, await machines(cluster)), ["etcd-2"]);
    });

    it("replaces all three members in one update, one at a time", async () => {
        cluster.configure({ replace: [] });
        await cluster.start().succeeds();
        const before = await machines(cluster);

        await change(cluster, { replace: members }, { machines: members, inTurn: members });

        await allMembersVote(cluster);
        assert.deepEqual(changed(before, await machines(cluster)), members);
    });

    it("applies a changed flag to one member at a time, after taking a snapshot", async () => {
        await change(
            cluster,
            { etcdExtraArgs: { "quota-backend-bytes": "4294967296" } },
            { machines: members, inTurn: members },
        );

        for (const member of members) {
            assert.match(await cluster.process(member, "etcd"), /^--quota-backend-bytes=4294967296$/m, member);
            const snapshots = await cluster.onMachine(member, "ls /var/lib/pulumi-kubeadm/etcd-snapshots");
            assert.match(snapshots, /-before-etcd-settings\.db$/m, member);
        }
        await allMembersVote(cluster);
    });

    it("rolls back an invalid flag", async () => {
        const output = await underTraffic(cluster.api, 5, async () => {
            cluster.configure({ etcdExtraArgs: { "log-level": "many" } });
            return cluster.start().fails();
        });

        assert.match(output, /FAILED {2}etcd-1, while: restarting etcd/);
        assert.match(output, /the change was rolled back/);
        await allMembersVote(cluster);
        // All members were prepared for the invalid flag, so reverting it touches them all.
        await change(cluster, { etcdExtraArgs: { "quota-backend-bytes": "4294967296" } }, { machines: members });
    });

    it("recovers in one update when expired certificates have taken the API down", async () => {
        await Promise.all(members.map((member) => end(member, "/etc/etcd/pki", ["server", "peer"], "etcd")));
        await end("control-plane-1", "/etc/kubernetes/pki", ["apiserver", "apiserver-etcd-client"], "kube-apiserver");
        await isSilent(cluster);

        // The engine does this automatically within `renewCertificatesBefore` days of expiry.
        const names = ["etcd-*-server", "etcd-*-peer", "*-etcd-client", "*-pki-admin"];
        const made = names.flatMap((name) => ["--replace", `**::${name}`]);
        const output = await cluster.start(...made).succeeds();

        assert.match(output, /etcd-3: replacing expired certificates/);
        assert.match(output, /control-plane-1: renewing expired certificates/);
        await isSettled(cluster);
        await allMembersVote(cluster);
    });

    it("refuses a switch to stacked etcd", async () => {
        cluster.configure({ etcd: "stacked", replace: [] });
        assert.match(await cluster.pulumi("preview").fails(), /etcd: external cannot become stacked/);
        cluster.configure({ etcd: "external", replace: members });
    });

    it("is reported healthy by `status`", () => isHealthyWith(cluster, members));
});

/** Replaces certificates with expired, self-signed ones, and kills the process that has loaded the old ones. */
async function end(machine: string, folder: string, names: readonly string[], process: string): Promise<void> {
    const ended = (file: string): string =>
        `openssl x509 -in ${file}.crt -signkey ${file}.key -days 0 -out /run/ended.crt; cat /run/ended.crt >${file}.crt`;
    await cluster.onMachine(
        machine,
        [...names.map((name) => ended(`${folder}/${name}`)), `pkill -x ${process}`].join("; "),
    );
}

/** The members whose machines were replaced. */
function changed(before: readonly string[], after: readonly string[]): string[] {
    return after.filter((each) => !before.includes(each)).map((each) => each.replace(/ .*/, ""));
}
