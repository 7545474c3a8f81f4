import assert from "node:assert/strict";
import { connect } from "node:net";
import { join } from "node:path";
import { software } from "../../../../base/software";
import { isSettled } from "../../support/change";
import type { Settings } from "../../support/cluster";
import { localCluster } from "../../support/clusters";
import { pause, run, waitFor } from "../../support/command";
import { holderOfAddress } from "../../support/loadBalancers";
import { statusOf, wrong } from "../../support/status";
import { visit, whileVisited } from "../../support/visitors";

const from = "1.36.4";
const [client, address, serviceAddress] = ["172.31.201.1", "172.31.201.5", "172.31.201.200"];
const url = `http://${address}/`;
const addons = {
    ingress: "traefik",
    gatewayApi: true,
    storage: "local-path",
    loadBalancerAddresses: [`${serviceAddress}-172.31.201.210`],
};
const cluster = localCluster("e2e-serving", 201, {
    controlPlaneNodes: 1,
    workerNodes: 2,
    localLoadBalancers: 2,
    localHttpPort: 28201,
    localHttpsPort: 29201,
    kubernetesVersion: from,
    ...addons,
});
const inIngress = "--namespace pulumi-kubeadm-ingress";

describe("a cluster with ingress, storage and load balancer addresses", () => {
    before(() => cluster.isStarted());
    after(() => cluster.stop());

    it("passes Gateway API's core HTTP conformance", async () => {
        console.log(await cluster.cli(["conformance", "--gateway"]).succeeds());
    });

    it("serves an Ingress, a claim and a LoadBalancer Service that name no class", async () => {
        await cluster.kubectl(["apply", "--filename", join(__dirname, "../../support/ordinaryApp.yaml")]);

        await isServing();
        await kubectl("exec deployment/store -- touch /data/written");
        assert.equal(await kubectl("get ingress web --output jsonpath={.status..ip}"), address);
        assert.equal(await visit("http://127.0.0.1:28201/"), "hello");
        assert.equal(await kubectl(`exec deployment/store -- wget -qO- ${url}`), "hello");
    });

    it("tells the app the client's address, which the client cannot forge", async () => {
        const headers = { "x-forwarded-for": "192.0.2.1" };

        assert.equal(await visit(`${url}cgi-bin/client`, { headers }), client);
        // The Ingress has no certificate, so Traefik presents a self-signed one.
        assert.equal(await visit(`https://${address}/cgi-bin/client`, { rejectUnauthorized: false }), client);
    });

    it("answers API calls while both app ports are at their connection limit", async () => {
        const holder = await holderOfAddress(cluster);
        // Together more than HAProxy's global limit.
        const sockets = [80, 443].flatMap((port) =>
            Array.from({ length: 4100 }, () => connect(port, address).on("error", () => undefined)),
        );
        try {
            const open = `curl --silent 'http://127.0.0.1:8404/;csv' | awk -F, '/^ingress-.*,FRONTEND/ {printf "%s ", $5}'`;
            await waitFor(
                "the limits",
                45,
                async () => (await cluster.onMachine(holder, open)) === "2000 2000 " || undefined,
            );

            await assert.rejects(visit(url));
            assert.equal(await kubectl("get --raw /readyz --request-timeout 5s"), "ok");
        } finally {
            sockets.forEach((socket) => socket.destroy());
        }
        await isServing();
    });

    it("reports and repairs deleted and edited addon objects", async () => {
        assert.deepEqual(wrong(await statusOf(cluster)), []);
        await kubectl(`${inIngress} scale deployment traefik --replicas 1`);
        await kubectl("--namespace metallb-system delete l2advertisement pulumi-kubeadm");
        await kubectl("delete storageclass local-path");

        const output = await cluster.cli(["repair", "--yes"]).succeeds();

        assert.match(output, /Deployment pulumi-kubeadm-ingress\/traefik was edited: spec.replicas/);
        assert.match(output, /L2Advertisement metallb-system\/pulumi-kubeadm is missing/);
        assert.equal(await kubectl(`${inIngress} get deployment traefik --output jsonpath={.spec.replicas}`), "2");
        assert.match(await kubectl("get storageclass"), /local-path \(default\)/);
    });

    it("keeps the user's objects and data when the addons are turned off and on", async () => {
        const identities = () =>
            kubectl("get ingress,pvc,pv,service,gateway --output jsonpath={.items[*].metadata.uid}");
        const before = await identities();
        cluster.configure(Object.fromEntries(Object.keys(addons).map((key) => [key, undefined])));
        const removals = (await cluster.review()).happens
            .map(({ what }) => what)
            .filter((what) => what.endsWith("is removed"));
        assert.deepEqual(
            removals,
            ["gateway-api", "local-path", "metallb", "traefik"].map((name) => `${name} is removed`),
        );

        await cluster.start().succeeds();
        assert.doesNotMatch(await kubectl("get deployments,daemonsets --all-namespaces"), /traefik|metallb|local-path/);
        cluster.configure(addons);
        await cluster.start().succeeds();

        await isServing();
        assert.equal(await identities(), before);
        assert.equal(await kubectl("exec deployment/store -- ls /data"), "written\n");
        await isSettled(cluster);
    });

    it("loses no request while Traefik is reconfigured", async () => {
        await losesNoRequest({ traefik: { flags: { "log.level": "INFO" } } });

        assert.match(await kubectl(`${inIngress} logs deployment/traefik`), /INF/);
    });

    it("loses no request in an upgrade", async () => {
        await losesNoRequest({ kubernetesVersion: software.kubernetes });
    });

    it("loses no request when a worker is replaced, and does not hide the loss of its volume", async () => {
        const worker = await kubectl("get pv --output jsonpath={..values[0]}");
        cluster.configure({ replace: [worker] });
        assert.match(await cluster.start().fails(), /storage: worker-\d holds the local volumes of default\/data/);

        await losesNoRequest({ confirmDeletion: [worker] });

        const events = () => kubectl("get events --field-selector reason=FailedMount");
        await waitFor(
            "the failed mount",
            60,
            async () => /local-path-provisioner.* does not exist/.exec(await events()) ?? undefined,
        );
    });

    for (const kill of [1, 2, 3]) {
        it(`serves again when the load balancer with the address is killed, ${kill} of 3`, async () => {
            await survives(await holderOfAddress(cluster), () => pause(8000));
        });

        it(`serves again when a worker is killed, ${kill} of 3`, async () => {
            const worker = `worker-${(kill % 2) + 1}`;
            await survives(worker, async () => {
                await kubectl(`wait node/${worker} --for condition=Ready=Unknown --timeout 3m`);
                await pause(8000);
            });
        });
    }
});

function kubectl(line: string): Promise<string> {
    return cluster.kubectl(line.split(" "));
}

async function hasAllReplicas(): Promise<void> {
    for (const deployment of ["deployment/web", `deployment/traefik ${inIngress}`]) {
        await kubectl(`wait ${deployment} --for jsonpath={.status.availableReplicas}=2 --timeout 5m`);
    }
}

async function isServing(): Promise<void> {
    await hasAllReplicas();
    await kubectl("rollout status deployment/store --timeout 3m");
    for (const host of [address, serviceAddress]) {
        assert.equal(await waitFor(host, 90, () => visit(`http://${host}/`)), "hello");
    }
}

async function losesNoRequest(settings: Settings): Promise<void> {
    cluster.configure(settings);
    const { failures } = await whileVisited(url, async () => {
        await cluster.start().succeeds();
        await hasAllReplicas();
        // Until the last old pod of Traefik has stopped.
        await pause(12_000);
    });
    assert.deepEqual(failures, []);
}

async function survives(machine: string, isNoticed: () => Promise<void>): Promise<void> {
    const container = cluster.container(machine);
    try {
        await whileVisited(url, () => run("docker", ["kill", container]).then(isNoticed));

        assert.deepEqual(await Promise.all(Array.from({ length: 8 }, () => visit(url))), Array(8).fill("hello"));
    } finally {
        await run("docker", ["start", container]);
    }
    await pause(8000);
    await hasAllReplicas();
}
