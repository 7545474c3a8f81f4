import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Status } from "../../../../cli/commands/status/status";
import { project } from "../../support/cluster";
import { Command, lines, run, waitFor } from "../../support/command";
import { busyboxImage } from "../../../../base/addonSoftware";
import { containerSettings } from "../../support/hostSettings";
import { project as shop } from "../../support/componentCluster";

const { folder, environment, use, install, write, pulumi, configure, cli } = shop;
const machines = ["load-balancer", "control-plane-1"];

describe("a user's own program", () => {
    before(async () => {
        if (process.env["PULUMI_KUBEADM_SOURCE"] === "offline") {
            await run(join(project, "offline", "build-kubernetes-provider.sh"), []);
        }
        await use("index.ts");
        await configure("machines", { shop: machines });
        await configure("settings", containerSettings);
        await pulumi("config", "set", "image", busyboxImage);
    });

    describe("with the release tarball", () => {
        it("previews all resources before any machine exists", async () => {
            const preview = await pulumi("preview");

            assert.match(preview, /command:remote:Command +shop-control-plane-1-membership +create/);
            assert.match(preview, /kubernetes:apps\/v1:Deployment +hello +create/);
        });

        it("fails the policy pack without encryption, before any machine exists", async () => {
            assert.deepEqual(await unencrypted(), ["shop"]);
        });

        it("creates the machines, the cluster and an app in one update", async () => {
            await pulumi("up", "--yes", "--skip-preview");

            assert.deepEqual(await readyNodes(), ["control-plane-1"]);
        });

        it("changes nothing in a second update", async () => {
            await pulumi("up", "--yes", "--skip-preview", "--expect-no-changes");

            assert.match(await cli("review").succeeds(), /^dev: nothing changes\n/);
        });

        it("refuses in the preview a change that a running cluster does not allow", async () => {
            await configure("settings", { ...containerSettings, dnsDomain: "shop.local" });

            await assert.rejects(pulumi("preview"), /dnsDomain/);
            const { code, stdout } = await cli("review").finished;
            await configure("settings", containerSettings);

            assert.equal(code, 1);
            assert.match(stdout, /^dev: refused.*KubeadmCluster shop.*dnsDomain/s);
        });

        it("supports status, kubectl and backup for its only cluster", async () => {
            await assertCommandsWork("shop", ["control-plane-1"], []);
        });

        it("reboots a node", async () => {
            await assertReboots("shop-control-plane-1", "control-plane-1");
        });
    });

    describe("with a git URL", () => {
        it("changes nothing after the switch from the tarball", async () => {
            await install(`git+file://${project}`);

            await pulumi("preview", "--expect-no-changes");
        });

        it("reviews an added worker and a second cluster", async () => {
            await configure("machines", { shop: [...machines, "worker-1"], lab: machines });

            const review = await cli("review").succeeds();

            assert.match(review, /\[shop\] worker-1: /);
            assert.match(review, /\[lab\] /);
            assert.doesNotMatch(review, /\[shop\] shop-/);
            assert.match(await pulumi("preview"), /command:remote:Command +shop-worker-1-join +create/);
        });

        it("adds the worker and creates the second cluster in one update", async () => {
            await pulumi("up", "--yes", "--skip-preview");

            assert.deepEqual(await readyNodes(), ["control-plane-1", "worker-1"]);
        });

        it("fails the policy pack only for the cluster without encryption", async () => {
            assert.deepEqual(await unencrypted(), ["shop-cluster-configuration"]);
        });

        it("requires --cluster when there are two clusters", async () => {
            const { code, output } = await cli("status").finished;

            assert.equal(code, 2);
            assert.match(output, /--cluster: lab, shop/);
        });

        it("supports status, kubectl and backup for each cluster", async () => {
            await assertCommandsWork("shop", ["control-plane-1", "worker-1"], ["--cluster", "shop"]);
            await assertCommandsWork("lab", ["control-plane-1"], ["--cluster", "lab"]);
        });

        it("refuses to restore one cluster's snapshot in the other", async () => {
            const restoreFrom = (await cli("backup", "--cluster", "lab").succeeds()).trim();
            await configure("settings", { ...containerSettings, restoreFrom });

            const { stdout } = await cli("review").finished;
            await configure("settings", containerSettings);

            assert.match(stdout, /^dev: refused.*KubeadmCluster shop.*another cluster, named lab/s);
        });

        it("reboots a node of one cluster", async () => {
            await assertReboots("shop-worker-1", "--cluster", "shop", "worker-1");
        });
    });
});

async function assertCommandsWork(cluster: string, nodes: readonly string[], flags: readonly string[]): Promise<void> {
    // Right after an update, addon pods may still be starting.
    const json = await waitFor(`a healthy status of ${cluster}`, 120, () =>
        cli("status", ...flags, "--json").succeeds(),
    );
    const status = JSON.parse(json) as Status;
    assert.deepEqual([status.cluster, status.nodes.map(({ name }) => name)], [cluster, nodes]);

    assert.deepEqual(
        lines(await cli("kubectl", ...flags, "get", "nodes", "--output", "name").succeeds()),
        nodes.map((name) => `node/${name}`),
    );

    const snapshot = (await cli("backup", ...flags).succeeds()).trim();
    assert.match(snapshot, new RegExp(`\\.state/dev/clusters/${cluster}/backups/etcd-.*\\.db$`));
    assert.ok(statSync(resolve(folder, snapshot)).size > 100_000);
}

/** Asserts that `reboot` with these arguments restarts this container, and no other. */
async function assertReboots(container: string, ...args: string[]): Promise<void> {
    const names = lines(await run("docker", ["ps", "--filter", "network=own-program", "--format", "{{.Names}}"]));
    const startTimes = async () =>
        lines(await run("docker", ["inspect", "--format", "{{.State.StartedAt}}", ...names]));
    const before = await startTimes();

    assert.match(await cli("reboot", ...args).succeeds(), /^1 rebooted; the cluster is healthy\.$/m);

    const after = await startTimes();
    assert.deepEqual(
        names.filter((_, index) => before[index] !== after[index]),
        [`own-program-${container}`],
    );
}

/** The resources for which the installed policy pack fails the preview with the rule secrets-in-etcd. */
async function unencrypted(): Promise<string[]> {
    const args = ["preview", "--policy-pack", "node_modules/pulumi-kubeadm/policy/kubeadm-policy"];
    const { code, output } = await new Command("pulumi", args, { environment, folder }).finished;
    assert.notEqual(code, 0, output);
    return [...output.matchAll(/\[mandatory\] +secrets-in-etcd +\(\S+ (\S+)\)/g)].map(([, name = ""]) => name);
}

async function readyNodes(): Promise<string[]> {
    write("kubeconfig", await pulumi("stack", "output", "--show-secrets", "kubeconfig"));
    const path = String.raw`jsonpath={range .items[?(@.status.conditions[-1].status=="True")]}{.metadata.name}{"\n"}{end}`;
    const args = ["--kubeconfig", join(folder, "kubeconfig"), "get", "nodes", "--output", path];
    return (await run("kubectl", args)).trim().split("\n").sort();
}
