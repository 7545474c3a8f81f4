import assert from "node:assert/strict";
import { isSettled } from "../../support/change";
import { ciliumStandIn } from "../../support/ciliumStandIn";
import { newCluster } from "../../support/clusters";
import { lines, run, waitFor } from "../../support/command";
import { ExistingMachines } from "../../support/existingMachines";
import { containerSettings, encrypted } from "../../support/hostSettings";

const machines = new ExistingMachines("existing-cilium-e2e", "172.31.210");
const cluster = newCluster("e2e-cilium", {
    platform: "hosts",
    controlPlaneNodes: 1,
    workerNodes: 1,
    cni: "cilium",
    ...containerSettings,
    mirror: "file:///opt/both",
});

describe("Cilium's chart, with stand-ins for its agents", () => {
    before(async () => {
        const folder =
            process.env["E2E_CILIUM"] ?? assert.fail("E2E_CILIUM must name a folder with Helm and the chart");
        await machines.start();
        const hosts: Record<string, unknown> = {};
        for (const [name, number] of Object.entries({ "load-balancer": 5, "control-plane-1": 11, "worker-1": 21 })) {
            hosts[name] = await machines.make(number);
            await machines.on(
                number,
                "mkdir /opt/both; ln --symbolic /opt/mirror/{SHA256SUMS,dl.k8s.io,github.com,images} /opt/both",
            );
        }
        for (const site of ["get.helm.sh", "helm.cilium.io"]) {
            await run("docker", ["cp", `${folder}/${site}`, `${machines.cluster}-m5:/opt/both`]);
        }
        await machines.on(
            5,
            "cd /opt/both; { grep -v helm SHA256SUMS; sha256sum *helm*/*; } >sums; mv sums SHA256SUMS",
        );
        cluster.configure({ hosts, hostsKey: await encrypted(cluster, machines.key) });
    });

    after(async () => {
        await cluster.stop();
        await machines.stop();
    });

    it("is installed by the first up", async () => {
        await Promise.all([cluster.start().succeeds(), standIn()]);

        assert.equal(await setting("ipam"), "kubernetes");
        assert.equal((await agents()).length, 2);
        await isSettled(cluster);
    });

    it("names a value that it does not take", async () => {
        cluster.configure({ ciliumValues: { MTU: "large" } });

        await assert.rejects(cluster.start().succeeds(), /MTU.*got string, want integer/);
    });

    it("restarts all agents for a value, also after Helm was killed", async () => {
        const before = await agents();
        cluster.configure({ ciliumValues: { MTU: 1400 } });
        await Promise.all([assert.rejects(cluster.start().succeeds()), killHelm()]);
        assert.notEqual(await kubectl("get secrets --selector status=pending-upgrade --output name"), "");

        await cluster.start().succeeds();

        assert.equal(await setting("mtu"), "1400");
        assert.deepEqual(
            (await agents()).map((agent) => before.includes(agent)),
            [false, false],
        );
    });

    it("forgets a value that is taken out", async () => {
        cluster.configure({ ciliumValues: undefined });

        await cluster.start().succeeds();

        assert.equal(await setting("mtu"), "");
    });
});

async function standIn(): Promise<void> {
    await waitFor("the chart", 600, () => kubectl("get daemonset cilium"));
    await machines.on(
        11,
        `kubectl --kubeconfig /etc/kubernetes/admin.conf apply --filename - <<'END'\n${ciliumStandIn}\nEND`,
    );
    await waitFor("idle agents", 120, async () => {
        await kubectl("delete pods --selector k8s-app=cilium --field-selector status.phase=Pending");
        return kubectl("rollout status daemonset/cilium --timeout 15s");
    });
}

/** A webhook that does not answer holds Helm in the middle of its work. */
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

/** On the control plane, which has a kubeconfig before the first update has ended. */
function kubectl(line: string): Promise<string> {
    return machines.on(11, `kubectl --kubeconfig /etc/kubernetes/admin.conf --namespace kube-system ${line}`);
}

function setting(name: string): Promise<string> {
    return kubectl(`get configmap cilium-config --output jsonpath={.data.${name}}`);
}

async function agents(): Promise<string[]> {
    return lines(await kubectl("get pods --selector k8s-app=cilium --output name"));
}
