import assert from "node:assert/strict";
import { join } from "node:path";
import { busyboxImage } from "../../../../base/addonSoftware";
import { dualStackSubnets } from "../../../support/dualStack";
import { isSettled } from "../../support/change";
import { project } from "../../support/cluster";
import { newCluster } from "../../support/clusters";
import { lines, run, waitFor } from "../../support/command";
import { ExistingMachines } from "../../support/existingMachines";
import { containerSettings, encrypted } from "../../support/hostSettings";
import { assertPodTraffic } from "../../support/podTraffic";
import { isHealthyWith } from "../../support/status";

const machines = new ExistingMachines("existing-cilium-e2e", "172.31.210", true);
const ciliumValues = {
    // The offline build has no Envoy.
    l7Proxy: false,
    envoy: { enabled: false },
    // The default list of capabilities has SYS_RESOURCE, which these machines lack.
    securityContext: { privileged: true },
};
const cluster = newCluster("e2e-cilium", {
    platform: "hosts",
    controlPlaneNodes: 1,
    workerNodes: 1,
    cni: "cilium",
    ciliumValues,
    ...dualStackSubnets,
    ...containerSettings,
    mirror: "file:///opt/both",
});
const hosts: Record<string, unknown> = {};
const assertTraffic = () =>
    assertPodTraffic(cluster, ["IPv4", "IPv6"], { server: "worker-1", client: "control-plane-1" });
let built = "";

describe("Cilium", () => {
    before(async function () {
        this.timeout("60m");
        await run(join(project, "offline", "build-addon.sh"), ["helm"]);
        built = (await run(join(project, "offline", "build-cilium.sh"), [])).trim();
        await machines.start();
        for (const [name, number] of Object.entries({ "load-balancer": 5, "control-plane-1": 11, "worker-1": 21 })) {
            await addMachine(name, number);
        }
        cluster.configure({ hostsKey: await encrypted(cluster, machines.key) });
    });

    after(async () => {
        await cluster.stop();
        await machines.stop();
    });

    it("is installed by the first up, with a CronJob for Hubble's certificates", async () => {
        await Promise.all([cluster.start().succeeds(), importImages(11), importImages(21)]);

        assert.equal(await setting("ipam"), "kubernetes");
        assert.equal((await agents()).length, 2);
        assert.match(await kubectl("get cronjobs"), /hubble-generate-certs/);
        await isSettled(cluster);
    });

    it("carries traffic between pods, to Services and to DNS, and enforces NetworkPolicies", assertTraffic);

    it("reports an invalid Helm value", async () => {
        cluster.configure({ ciliumValues: { ...ciliumValues, MTU: "large" } });

        await assert.rejects(cluster.start().succeeds(), /MTU.*got string, want integer/);
    });

    it("restarts all agents when a value changes, even after Helm was killed", async () => {
        const before = await agents();
        cluster.configure({ ciliumValues: { ...ciliumValues, MTU: 1400 } });
        await Promise.all([assert.rejects(cluster.start().succeeds()), killHelm()]);
        assert.notEqual(await kubectl("get secrets --selector status=pending-upgrade --output name"), "");

        await cluster.start().succeeds();

        assert.equal(await setting("mtu"), "1400");
        assert.deepEqual(
            (await agents()).map((agent) => before.includes(agent)),
            [false, false],
        );
    });

    it("resets a value that is removed", async () => {
        cluster.configure({ ciliumValues });

        await cluster.start().succeeds();

        assert.equal(await setting("mtu"), "");
    });

    it("carries the same traffic after the worker is replaced", async () => {
        await addMachine("worker-1", 22);

        await Promise.all([cluster.start().succeeds(), importImages(22)]);

        await assertTraffic();
        await isHealthyWith(cluster, ["control-plane-1"]);
    });
});

/** The machine's mirror is this computer's, plus the built chart. */
async function addMachine(name: string, number: number): Promise<void> {
    hosts[name] = await machines.make(number);
    await run("docker", ["cp", built, `${machines.container(number)}:/var/cilium`]);
    await machines.on(
        number,
        `mkdir /opt/both; cd /opt/both
        ln --symbolic /opt/mirror/{dl.k8s.io,github.com,get.helm.sh,images} /var/cilium/helm.cilium.io .
        sha256sum helm.cilium.io/* | cat /opt/mirror/SHA256SUMS - >SHA256SUMS`,
    );
    cluster.configure({ hosts });
}

/** The machines cannot reach quay.io. The test pods use the shell in flannel's image. */
async function importImages(number: number): Promise<void> {
    const archives = `/var/cilium/images/quay.io/cilium/* /opt/mirror/images/${busyboxImage}.tar`;
    await waitFor("the kubelet", 600, () => machines.on(number, "command -v kubelet"));
    await machines.on(number, `for each in ${archives}; do ctr --namespace k8s.io images import "$each"; done`);
}

/** Kills Helm mid-upgrade, while an unresponsive webhook stalls it. */
async function killHelm(): Promise<void> {
    const webhook = {
        name: "held.example.com",
        clientConfig: { url: "https://172.31.210.254" },
        rules: [{ apiGroups: ["apps"], apiVersions: ["v1"], operations: ["UPDATE"], resources: ["daemonsets"] }],
        failurePolicy: "Ignore",
        sideEffects: "None",
        admissionReviewVersions: ["v1"],
    };
    const kind = "ValidatingWebhookConfiguration";
    const held = {
        apiVersion: "admissionregistration.k8s.io/v1",
        kind,
        metadata: { name: "held" },
        webhooks: [webhook],
    };
    await cluster.kubectl(["apply", "--filename", "-"], held);
    await waitFor("Helm", 300, () => kubectl("get secrets --selector status=pending-upgrade | grep cilium"));
    await machines.on(5, "pkill -KILL --exact helm");
    await cluster.kubectl(["delete", kind, "held"]);
}

/** Runs on the control plane, which has a kubeconfig before the first update finishes. */
function kubectl(line: string): Promise<string> {
    return machines.on(11, `kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system ${line}`);
}

function setting(name: string): Promise<string> {
    return kubectl(`get configmap cilium-config --output jsonpath={.data.${name}}`);
}

async function agents(): Promise<string[]> {
    return lines(await kubectl("get pods --selector k8s-app=cilium --output name"));
}
