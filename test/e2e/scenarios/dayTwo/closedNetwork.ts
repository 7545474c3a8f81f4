/* Needs the packages skopeo and docker-registry. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { partsOf } from "../../../../base/software";
import { cacheFolder } from "../../support/cacheFolder";
import { isSettled } from "../../support/change";
import { ClosedSite, outside, registryLogin } from "../../support/closedSite";
import { controlPlanes, newCluster } from "../../support/clusters";
import { lines } from "../../support/command";
import { type ExistingMachine, ExistingMachines } from "../../support/existingMachines";
import { containerSettings, encrypted } from "../../support/hostSettings";

const from = "1.36.4";
const to = defaultKubernetes;

const machines = new ExistingMachines("closed-e2e", "172.31.207");
const site = new ClosedSite("172.31.207.1");
const cluster = newCluster("e2e-closed", {
    ...containerSettings,
    platform: "hosts",
    kubernetesVersion: from,
    controlPlaneNodes: 3,
    workerNodes: 2,
    mirror: `http://${outside.files}`,
    registryMirrors: {
        "registry.k8s.io": [`https://${site.registry}/v2/k8s`],
        "ghcr.io": [`https://${site.registry}`],
    },
    // By default the web server would bypass the proxy too.
    noProxy: [site.address],
});
const nodes = [...controlPlanes, "worker-1", "worker-2"];
const hosts: Record<string, ExistingMachine> = {};

describe("a cluster in a closed network", () => {
    const environment = process.env;

    before(async () => {
        await machines.start();
        await site.start();
        process.env = { ...environment, http_proxy: site.proxyOfOperator };
        for (const name of ["load-balancer", ...nodes]) {
            await addMachine(name);
        }
        const logins = { [site.registry]: registryLogin, [outside.registry]: registryLogin };
        cluster.configure({
            hosts,
            registryCas: { [site.registry]: site.ca, [outside.registry]: site.ca },
            hostsKey: await encrypted(cluster, machines.key),
            httpProxy: await encrypted(cluster, site.proxy, "httpProxy"),
            registryLogins: await encrypted(cluster, JSON.stringify(logins), "registryLogins"),
        });
    });

    after(async () => {
        process.env = environment;
        site.stop();
        await cluster.stop().finally(() => machines.stop());
    });

    it("has its mirrors filled with the artifacts that the review lists, for each version", async () => {
        for (const [kubernetesVersion, count] of [
            [from, 18],
            [to, 10],
        ] as const) {
            cluster.configure({ kubernetesVersion });
            const named = (await cluster.review()).advice.map((line) => `adding ${line.split(" ")[1] ?? ""}`);

            const said = await mirror("--from", join(cacheFolder(), "mirror"), "--into", site.files);

            assert.deepEqual(lines(said), [...named, `the mirrors are complete for Kubernetes ${kubernetesVersion}`]);
            assert.equal(named.length, count);
        }
    });

    it("is created from the mirrors", async () => {
        cluster.configure({ kubernetesVersion: from });

        assert.doesNotMatch(await cluster.start().succeeds(), /is missing in|was not checked/);
        assert.deepEqual(await cluster.readyNodes(), nodes);
    });

    it("adds a worker without running a step on the other nodes", async () => {
        await addMachine("worker-3");
        cluster.configure({ hosts, workerNodes: 3 });
        const update = cluster.start();
        await update.succeeds();

        assert.deepEqual(
            update.events.work().filter((step) => /-(prepare|settle)$/.test(step) && !step.includes("worker-3")),
            [],
        );
        assert.deepEqual(update.events.rolledOut(), ["worker-3"]);
        assert.deepEqual(await cluster.readyNodes(), [...nodes, "worker-3"]);
    });

    it("pulls other images through the proxy", async () => {
        await cluster.kubectl([
            "run",
            "outside",
            "--image",
            `${outside.registry}/k8s/pause:${partsOf(from).pauseImage}`,
        ]);
        await cluster.kubectl(["wait", "pod/outside", "--for=condition=Ready", "--timeout=5m"]);
        await cluster.kubectl(["delete", "pod/outside"]);

        assert.ok(site.asked.has(`CONNECT ${outside.registry}:443`));
    });

    it("is upgraded", async () => {
        cluster.configure({ kubernetesVersion: to, workerMaxUnavailable: 3 });
        await cluster.start().succeeds();

        const versions = await cluster.kubectl(["get", "nodes", "--output=jsonpath={..kubeletVersion}"]);
        assert.deepEqual(versions.split(" "), Array(6).fill(`v${to}`));
        await isSettled(cluster);
    });

    it("has reached no other host through the proxy", () => {
        assert.deepEqual([...site.asked], [`GET ${outside.files}`, `CONNECT ${outside.registry}:443`]);
    });

    it("keeps credentials out of output, state, pods and logs, and only in files that root alone can read", async () => {
        const texts = [
            ...cluster.outputs,
            await cli("pulumi", "stack", "export"),
            await cluster.kubectl(["get", "pods,configmaps,events", "--all-namespaces", "--output=json"]),
            await machines.on(12, "journalctl --no-pager; systemctl show containerd"),
        ];
        const files = await machines.on(12, "grep -rl 'se[s$]ame' /etc /var/log | sort | xargs stat -c '%a %n'");

        assert.deepEqual(
            lines(texts.join("\n")).filter((line) => /se[s$]ame/.test(line)),
            [],
        );
        assert.deepEqual(
            lines(files),
            ["0.toml", "environment"].map((file) => `600 /etc/containerd/pulumi-kubeadm/${file}`),
        );
    });
});

/** Adds a machine without the files and images that local machines have preloaded. */
async function addMachine(name: string): Promise<void> {
    const number = 11 + Object.keys(hosts).length;
    hosts[name] = await machines.make(number);
    await machines.on(number, "systemctl start preload-images; umount /opt/mirror; rm -rf /var/lib/containerd");
}

function mirror(...args: string[]): Promise<string> {
    return cli("mirror", ...args);
}

function cli(name: string, ...args: string[]): Promise<string> {
    return cluster.cli([name, ...args]).succeeds();
}
