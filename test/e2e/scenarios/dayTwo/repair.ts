import assert from "node:assert/strict";
import type { Settings } from "../../support/cluster";
import { Command, type Finished, run } from "../../support/command";
import { project } from "../../support/componentCluster";
import * as damage from "../../support/damages";
import { containerSettings } from "../../support/hostSettings";
import {
    assertAdviceWorks,
    type Damage,
    hasNoFindings,
    inflict,
    type Operated,
    shell,
    statusNow,
    withoutUsualNotes,
} from "../../support/repairs";

const cluster: Operated = {
    cli: ([command = "", ...args]) => project.cli(command, ...args),
    onMachine: (machine, input) =>
        run("docker", ["exec", "--interactive", `own-program-shop-${machine}`, "bash", "-o", "errexit", "-s"], {
            input,
        }),
};
const settings = {
    ...containerSettings,
    workerLabels: { "example.com/pool": "db" },
    sysctls: { "net.core.somaxconn": 5000 },
    etcdExtraArgs: { "quota-backend-bytes": "134217728", "listen-metrics-urls": "http://0.0.0.0:2381" },
    schedulerExtraArgs: { "bind-address": "0.0.0.0" },
    controllerManagerExtraArgs: { "bind-address": "0.0.0.0" },
};
/** Only previewed, so it is not built. */
const nextMinor = "1.38.0-rc.0";
/** The machines share this computer's disk, so the test cannot control whether they report low disk space. */
const diskNotes = /^GOOD TO KNOW\n( {2}\S+: the file system .*\n {6}.*\n)+\n/;

describe("status and repair, on a component in another project", () => {
    before(async () => {
        // After `ownProgram`, this update changes the settings, and deletes the app and the second cluster.
        await project.use("clusters.ts");
        await project.configure("machines", { shop: ["load-balancer", "control-plane-1", "worker-1"] });
        await update();
        await hasNoFindings(cluster);
    });

    it("changes nothing in a healthy cluster", async () => {
        const before = await project.pulumi("stack", "history");

        const output = await project.cli("repair").succeeds();

        assert.equal(output.replace(diskNotes, ""), "Nothing was changed. The cluster is healthy.\n");
        assert.equal(await project.pulumi("stack", "history"), before);
    });

    it("lets Prometheus scrape the control plane from another node, and prints metrics that promtool accepts", async () => {
        const token = await shell(
            cluster,
            "k create clusterrolebinding scrape --clusterrole system:monitoring --serviceaccount kube-system:default >&2; k create token default",
        );
        const address = (await shell(cluster, "hostname --ip-address")).trim();
        for (const url of [`http://${address}:2381`, `https://${address}:10257`, `https://${address}:10259`]) {
            const scrape = `curl --silent --insecure --header @- ${url}/metrics <<<'Authorization: Bearer ${token.trim()}'`;
            assert.match(await shell(cluster, scrape, "worker-1"), /^process_start_time_seconds /m, url);
        }

        const input = await project.cli("status", "--format", "prometheus").succeeds();

        assert.match(input, /^pulumi_kubeadm_healthy\{stack="dev",cluster="shop"\} 1$/m);
        await run("promtool", ["check", "metrics"], { input });
    });

    const cases: Readonly<Record<string, readonly Damage[]>> = {
        "five kinds of damage at once": damage.fiveAtOnce,
        "kubeadm's objects": damage.kubeadmObjects,
        "files, services and kernel settings": damage.machineFiles,
        "a locked-out administrator": [damage.lockedOut],
        "a full etcd": [damage.fullEtcd],
        "deleted Nodes": ["worker-1", "control-plane-1"].map(damage.deletedNode),
        "leftovers, by the printed commands": damage.leftovers,
    };
    for (const [title, damages] of Object.entries(cases)) {
        it(`repairs ${title}`, () => assertAdviceWorks(cluster, damages));
    }

    it("restores the addons exactly, and restarts no kubelet or API server for it", async () => {
        const state = () =>
            shell(
                cluster,
                "k get daemonsets,deployments --all-namespaces --output 'jsonpath={.items[*].spec}'; pidof kubelet kube-apiserver",
            );
        const before = await state();

        await assertAdviceWorks(cluster, damage.ownObjects);

        assert.equal(await state(), before);
    });

    it("brings the API back, and then repairs what its outage hid", async () => {
        await inflict(cluster, [damage.lostRole]);

        await assertAdviceWorks(cluster, [damage.brokenApiServer, damage.stoppedHaproxy]);
    });

    it("continues a repair whose step has failed", async () => {
        const edited = {
            script: "rm /etc/haproxy/haproxy.cfg",
            on: "load-balancer",
            finding: /haproxy.cfg is missing/,
        };
        await inflict(cluster, [edited]);
        await shell(cluster, "ln --symbolic /bin/false /usr/local/sbin/haproxy", edited.on);

        const { code, output } = await project.cli("repair", "--yes").finished;

        assert.deepEqual([code, output.includes("HAProxy rejects the new configuration")], [1, true], output);
        await assertAdviceWorks(cluster, [{ ...edited, script: "rm /usr/local/sbin/haproxy" }]);
    });

    it("repairs a Node that was deleted and has registered again", async () => {
        await shell(cluster, damage.deletedNode("worker-1").script);

        await assertAdviceWorks(cluster, [
            {
                script: "systemctl restart kubelet",
                on: "worker-1",
                finding: /worker-1: lacks the label example.com\/pool=db/,
            },
            { script: "", finding: /worker-1: the bridge cni0 has the subnet/ },
        ]);
    });

    it("refuses an upgrade that would stop halfway, as status predicts", async () => {
        await inflict(cluster, damage.upgradeBlockers);

        const { findings } = await statusNow(cluster, "--upgrade-to", nextMinor);
        const { code, output } = await pulumi({ kubernetesVersion: nextMinor }, "preview");

        assert.notEqual(code, 0);
        assert.deepEqual(
            withoutUsualNotes(findings).map(({ what }) => what.includes("would stop halfway") && output.includes(what)),
            [true, true],
            output,
        );
        await assertAdviceWorks(cluster, alreadyDone(damage.upgradeBlockers));
        await shell(cluster, "k delete poddisruptionbudget strict");
        assert.match(await project.cli("status", "--upgrade-to", nextMinor).succeeds(), /Nothing blocks the upgrade/);
        await project.configure("settings", settings);
    });

    it("applies no pending change in a repair; the update keeps the Corefile and reports the edits that it overwrites", async () => {
        const kubelet = {
            script: "echo '# mine' >>/var/lib/kubelet/config.yaml",
            on: "worker-1",
            finding: /config.yaml was changed/,
        };
        await inflict(cluster, [damage.editedCorefile, damage.editedKubeProxy, damage.editedManifest, kubelet]);
        const change = { kubelet: { ...(containerSettings["kubelet"] as object), maxPods: 99 } };
        await project.configure("settings", { ...settings, ...change });

        const refused = await project.cli("repair", "--yes").finished;
        const output = await update(change);

        assert.match(refused.output, /it needs pulumi up, which would also apply pending changes to/);
        const overwritten = [...output.matchAll(/^ +warning: \S+ overwriting changes to \S+\/(\S+) /gm)].map(
            ([, name]) => name,
        );
        assert.deepEqual(overwritten.sort(), ["config.yaml", "kube-proxy", "kube-scheduler.yaml"], output);
        assert.match(await shell(cluster, "cat /etc/kubernetes/pulumi-kubeadm/edits/*", "worker-1"), /^# mine$/m);
        assert.match(await shell(cluster, "k get configmap coredns --output yaml"), /forward \. 127\.0\.0\.1:5353/);
        assert.doesNotMatch(await update(change), /overwriting/);
        await assertAdviceWorks(cluster, alreadyDone([damage.editedCorefile]));
    });

    it("fails an update after which kube-proxy crashes, and recovers when it is reverted", async () => {
        const patch = "spec: {template: {spec: {containers: [{name: kube-proxy, args: [--no-such-flag]}]}}}";

        const { code, output } = await pulumi(
            { patches: { "kubeproxydaemonset.yaml": patch } },
            "up",
            "--yes",
            "--skip-preview",
        );

        assert.notEqual(code, 0);
        assert.match(output, /seen: +kube-proxy is not ready after \d+ s: kube-proxy-\w+ on /);
        await update();
        await hasNoFindings(cluster);
    });

    it("advises to replace a worker that was reset", async () => {
        const [finding] = await inflict(cluster, [damage.resetWorker]);

        await update({
            replace: /^add (\S+) to the "replace" list and run pulumi up/.exec(finding?.repair ?? "")?.slice(1),
        });

        await hasNoFindings(cluster);
    });
});

function alreadyDone(damages: readonly Damage[]): Damage[] {
    return damages.map((each) => ({ ...each, script: "" }));
}

async function pulumi(changes: Settings, ...args: string[]): Promise<Finished> {
    await project.configure("settings", { ...settings, ...changes });
    return new Command("pulumi", args, project).finished;
}

async function update(changes: Settings = {}): Promise<string> {
    const { code, output } = await pulumi(changes, "up", "--yes", "--skip-preview", "--suppress-outputs");
    assert.equal(code, 0, output.slice(-6000));
    return output;
}
