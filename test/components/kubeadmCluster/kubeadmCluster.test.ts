import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import type * as declared from "../../../components/package";
import { refuseSecretAddons } from "../../../components/kubeadmCluster/addonArgs";
import { machineUserData } from "../../../components/kubeadmCluster/machineUserData";
import { KubeadmCluster } from "../../../components/kubeadmCluster/kubeadmCluster";
import { awsOutputs, bastionKeyOf } from "../../support/awsOutputs";
import { hostsOf } from "../../support/hosts";
import { type MockPulumi, mockPulumi, valueOf } from "../../support/mockPulumi";
import { savedKeys } from "../../support/savedKeys";
import { stepOf } from "../../support/steps";
import { WatchedCluster } from "../../support/watchedCluster";

const hostsKey = pulumi.secret(bastionKeyOf("none"));
const args = { hosts: hostsOf(["load-balancer", "control-plane-1", "worker-1"]), hostsKey };
const urn = "urn:pulumi:stack::project::pulumi-kubeadm:index:KubeadmCluster::prod";

/** The SDK's marker for a value that is unknown in a preview. It is missing from the SDK's types. */
const { unknown } = pulumi as unknown as { unknown: string };

describe("KubeadmCluster", () => {
    it("has the types that the package declares", () => {
        const exported: typeof declared = { KubeadmCluster, machineUserData };

        assert.deepEqual(Object.keys(exported), ["KubeadmCluster", "machineUserData"]);
    });

    it("outputs the kubeconfig, endpoint and nodes, with only the kubeconfig as a secret", async () => {
        await engineWith({});
        const cluster = new KubeadmCluster("prod", args);

        assert.match(await valueOf(cluster.kubeconfig), /server: https:\/\/10\.0\.0\.1:6443\n/);
        assert.equal(await pulumi.isSecret(cluster.kubeconfig), true);
        assert.equal(await valueOf(cluster.controlPlaneEndpoint), "10.0.0.1:6443");
        assert.deepEqual(
            (await valueOf(cluster.nodes)).map(({ name }) => name),
            ["control-plane-1", "worker-1"],
        );
        assert.equal(await pulumi.isSecret(cluster.nodes), false);
        assert.equal(await pulumi.isSecret(cluster.controlPlaneEndpoint), false);
    });

    it("outputs the load balancer's address in `apps`", async () => {
        await engineWith({});
        const { apps } = new KubeadmCluster("prod", { ...args, ingress: "traefik" });

        assert.equal((await valueOf(apps)).httpUrl, "http://10.0.0.1");
        assert.equal(await pulumi.isSecret(apps), false);
    });

    it("refuses a secret among a chart's plain values", async () => {
        const charts = [{ name: "a", values: { token: pulumi.secret("hunter2") } }];

        await assert.rejects(
            refuseSecretAddons("prod", { ...args, charts }),
            /charts: contains a secret.*addonSecrets/,
        );
    });

    it("refuses a secret among Cilium's values", async () => {
        const ciliumValues = { tls: { ca: { key: pulumi.secret("hunter2") } } };

        await assert.rejects(
            refuseSecretAddons("prod", { ...args, ciliumValues }),
            /ciliumValues: contains a secret.*use only non-secret values/,
        );
    });

    it("registers the secret output `access` for the CLI, and `apiServer` for the policy pack, but not as fields", async () => {
        await engineWith({});
        const cluster = new WatchedCluster("prod", { ...args, kubernetesVersion: "1.36.1", encryptionKeyVersion: 1 });
        await cluster.data;

        const { access, apiServer } = cluster.registered;

        assert.equal(await pulumi.isSecret(access as pulumi.Output<unknown>), true);
        assert.match(JSON.stringify(await valueOf(access as pulumi.Output<unknown>)), /"prefix":"prod-"/);
        assert.deepEqual(apiServer, {
            version: "v1.36.1",
            flags: ["encryption-provider-config", "encryption-provider-config-automatic-reload"],
        });
        assert.ok(!("access" in cluster) && !("apiServer" in cluster));
    });

    it("omits apiServer while an argument that decides its flags is unknown", async () => {
        await engineWith({}, true);
        const cluster = new WatchedCluster("prod", { ...args, hardened: pulumi.output(unknown as unknown as boolean) });
        await cluster.data;

        assert.ok("access" in cluster.registered && !("apiServer" in cluster.registered));
    });

    it("prefixes its resources with its name, so that a program can have several clusters", async () => {
        const engine = await engineWith({});
        const clusters = ["prod", "test"].map((name) => new KubeadmCluster(name, args));
        await Promise.all(clusters.map(({ kubeconfig }) => valueOf(kubeconfig)));

        const resources = await engine.resources();

        assert.deepEqual(
            resources.map(({ name }) => name).filter((name) => !/^(prod|test)(-|$)/.test(name)),
            [],
        );
        assert.equal(new Set(resources.map((each) => each.urn)).size, resources.length);
    });

    it("reads the previous update's facts from its own outputs", async () => {
        await engineWith({});
        const facts = await valueOf((await new WatchedCluster("prod", args).data).facts);
        const hosts = hostsOf(["load-balancer", "control-plane-1", "worker-1", "worker-2"]);

        const engine = await engineWith({ facts });
        await valueOf(new KubeadmCluster("prod", { ...args, hosts }).kubeconfig);

        const { options } = await engine.resource("prod-worker-rollout");
        assert.ok(!options.dependsOn.some((each) => each.endsWith("::prod-init")));
        assert.ok(options.dependsOn.some((each) => each.endsWith("::prod-control-plane-1-membership")));
        await engineWith({ facts });
        const refused = new WatchedCluster("prod", { ...args, podSubnet: "10.11.0.0/16" });
        await assert.rejects(refused.data, /KubeadmCluster prod: .*podSubnet/s);
    });

    it("accepts `hosts` as a single Output, as programs in other languages pass it", async () => {
        const engine = await engineWith({});
        const hosts = pulumi.output(args.hosts) as unknown as typeof args.hosts;
        await valueOf(new KubeadmCluster("prod", { ...args, hosts }).kubeconfig);

        const { connection } = await stepOf(engine, "prod-worker-1-prepare");

        const { host, port, user } = connection ?? {};
        assert.deepEqual([host, port, user], ["10.0.0.3", 22, "root"]);
    });

    it("allows for machines that are still booting", async () => {
        const engine = await engineWith({});
        await valueOf(new KubeadmCluster("prod", args).kubeconfig);

        const claim = (await engine.resources()).find(
            ({ name, inputs }) => name === "prod-machines-worker-1" && "stdin" in inputs,
        );

        assert.match(String(claim?.inputs["stdin"]), /^MAY_BE_BOOTING='true'$/m);
    });

    it("previews all steps before its machines exist", async () => {
        const engine = await engineWith({}, true);
        const address = pulumi.output(unknown);
        const hosts = { ...args.hosts, "worker-1": { address, hostKey: address } };
        const cluster = new WatchedCluster("prod", { ...args, hosts });
        await cluster.data;

        const names = (await engine.resources()).map(({ name }) => name);
        assert.ok(["prod-machines-worker-1", "prod-worker-rollout", "prod-dns"].every((name) => names.includes(name)));
        assert.equal(await valueOf(cluster.kubeconfig), undefined);
    });
});

describe("machineUserData", () => {
    const key = { privateKeyOpenssh: "private", publicKeyOpenssh: "public" };
    const machine = { name: "worker-1", hostKey: key, loginKey: key };

    for (const [given, checksum] of [
        [{}, "a15be525a8111092"],
        [{ revision: 2 }, "45d389bd1c1ea364"],
    ] as const) {
        it(`returns unchanged user data for ${JSON.stringify(given)}, because a change would replace servers`, async () => {
            const text = await valueOf(machineUserData({ ...machine, ...given }));

            assert.equal(createHash("sha256").update(text).digest("hex").slice(0, 16), checksum);
        });
    }

    it("configures sshd and networkd in revision 2, without the empty list that cloud-init warns about", async () => {
        const text = await valueOf(machineUserData({ ...machine, revision: 2 }));

        assert.match(text, /PerSourcePenalties=no.*ManageForeignRoutes=no/s);
        assert.doesNotMatch(text, /ssh_genkeytypes/);
    });

    it("refuses an unknown revision", () => {
        assert.throws(() => machineUserData({ ...machine, revision: 3 as 2 }), /revision is 3; use the number 1 or 2/);
    });

    it("sets the host key and the authorized key, and is secret if the host key is secret", async () => {
        await engineWith({});
        const pair = (name: string) => ({
            privateKeyOpenssh: pulumi.secret(`PRIVATE ${name}`),
            publicKeyOpenssh: `ssh-ed25519 ${name}`,
        });

        const text = machineUserData({ name: "worker-1", hostKey: pair("HOST"), loginKey: pair("LOGIN") });

        assert.equal(await pulumi.isSecret(text), true);
        assert.match(await valueOf(text), /^#cloud-config\nhostname: worker-1\n/);
        assert.match(await valueOf(text), /ed25519_private: PRIVATE HOST\n {2}ed25519_public: ssh-ed25519 HOST\n/);
        assert.match(await valueOf(text), /ssh_authorized_keys:\n\s+- ssh-ed25519 LOGIN\n/);
        assert.doesNotMatch(await valueOf(text), /PRIVATE LOGIN/);
    });
});

function engineWith(outputs: Readonly<Record<string, unknown>>, preview = false): Promise<MockPulumi> {
    return mockPulumi({
        outputs: awsOutputs,
        preview,
        results: ({ token }) =>
            token === "pulumi:pulumi:readStackResourceOutputs"
                ? { outputs: { [urn]: { outputs }, ...savedKeys("prod", "pulumi-kubeadm:index:KubeadmCluster$") } }
                : { stdout: "api live" },
    });
}
