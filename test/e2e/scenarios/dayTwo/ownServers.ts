import assert from "node:assert/strict";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { quote } from "../../../../components/machine/script";
import { writeIn } from "../../../support/writeIn";
import type { Settings } from "../../support/cluster";
import { controlPlanes } from "../../support/clusters";
import { lines, waitFor } from "../../support/command";
import type { ExistingMachine } from "../../support/existingMachines";
import { containerSettings, isClear } from "../../support/hostSettings";
import { MinimalServers } from "../../support/minimalServers";
import { Newcomer } from "../../support/newcomer";
import { found, needlesOf } from "../../support/secrets";

const network = "172.31.198";
const from = "1.36.4";
const password = "the-password-of-the-shop";
const servers = new MinimalServers("e2e-servers", network);
const { machines } = servers;
const user = new Newcomer();
/** The servers of the control planes. */
const numbers: [number, number, number] = [11, 12, 13];

describe("minimal servers behind a jump host, without an admin machine", function () {
    this.bail(true);

    before(async () => {
        await user.start(machines.key);
        user.knows("jump", await servers.start(), "User admin");
        await Promise.all(numbers.map(newServer));
    });

    after(async () => {
        await servers.stop();
        user.remove();
    });

    it("are checked by init, which changes nothing", async () => {
        const flags = setFlags({ hardened: true, kubernetesVersion: from });

        await cli(`init prod admin@srv11 admin@srv12 admin@srv13 --virtual-address ${network}.10 ${flags}`);

        await isUntouched(11);
    });

    it("stay untouched if sudo asks for a password on one of them", async () => {
        await machines.on(13, "sed -i s/NOPASSWD/PASSWD/ /etc/sudoers.d/admin");

        await assert.rejects(cli("up"), /sudo asks for a password for admin on control-plane-3;/);

        await isUntouched(11);
        await machines.on(13, "sed -i s/PASSWD/NOPASSWD/ /etc/sudoers.d/admin");
    });

    it("become three schedulable control planes, which kubectl reaches", async () => {
        await cli("up --merge-kubeconfig");

        await nodesAre(controlPlanes, from);
        assert.equal(await kubectl("get nodes --output 'jsonpath={..taints}'"), "");
        await kubectl(`create secret generic before --from-literal password=${password}`);
        await cli("up --expect-no-changes");
    });

    it("get a worker while the first control plane is dead", async () => {
        await machines.kill(11);

        await up({ workerNodes: 1, "hosts.worker-1": await newServer(30) });

        assert.match(await kubectl("get node worker-1"), / Ready /);
    });

    it("lose the worker in the update that replaces the dead control plane", async () => {
        await up({ withoutNodes: ["worker-1"], ...(await replacementOf(1)) });

        await isWhole(from);
        await isClear(machines, 30);
    });

    for (const number of [2, 3]) {
        it(`keep their data when control-plane-${number} is killed and replaced`, async () => {
            await machines.kill(10 + number);

            await up(await replacementOf(number));

            await isWhole(from);
        });
    }

    it("are upgraded", async () => {
        await up({ kubernetesVersion: defaultKubernetes });

        await isWhole(defaultKubernetes);
    });

    it("are restored from a backup", async () => {
        const restoreFrom = (await cli("backup")).trim();
        await kubectl("create secret generic after");

        await up({ restoreFrom });

        await isWhole(defaultKubernetes);
    });

    it("yield an archive of logs without any key, token or password", async () => {
        await cli("logs -o logs.tar.gz");

        const text = await user.types("tar --extract --to-stdout --file logs.tar.gz").succeeds();
        const ofState = needlesOf(JSON.parse(await cli("pulumi stack export --show-secrets")));
        const ofMachine = await machines.on(
            numbers[0],
            `find /etc/kubernetes/pki -name '*.key' -exec sed -n 2p {} ';'
            grep -rhoP '(secret"?: *"?|auth_pass )\\K[\\w+/]+' /etc/kubernetes/pulumi-kubeadm-encryption /etc/keepalived/keepalived.conf`,
        );
        assert.match(text, /kubelet\[\d+\]/);
        assert.match(text, /RegisteredNode +node\/control-plane-1/);
        assert.ok(ofState.length > 20 && lines(ofMachine).length > 10);
        assert.deepEqual(found(text, [...ofState, ...lines(ofMachine), password, btoa(password), "PRIVATE KEY"]), []);
        assert.doesNotMatch(text, /\b[a-z0-9]{6}\.[a-z0-9]{16}\b|eyJ[\w-]+\.eyJ/);
    });

    it("take turns when two running control planes are replaced in one update", async () => {
        await up({ replace: controlPlanes.slice(0, 2) });

        await isWhole(defaultKubernetes);
    });

    it("are reset by destroy", async () => {
        await cli("destroy --yes");

        await Promise.all(numbers.map((number) => isClear(machines, number)));
    });

    it("make a cluster of a single server", async () => {
        await user.types("rm Pulumi.prod.yaml").succeeds();
        await newServer(40);

        await cli(`init single admin@srv40 ${setFlags({})}`);
        await cli("up --merge-kubeconfig");

        await nodesAre(["control-plane-1"], defaultKubernetes);
        assert.equal(await cli("ssh control-plane-1 uname -n"), "m40\n");
        await cli("status");
    });

    it("run Helm and a repair on that single server", async () => {
        writeIn(user.folder, "shop/Chart.yaml", "{apiVersion: v2, name: shop, version: 1.0.0}");
        writeIn(user.folder, "shop/templates/shop.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}");
        await user.types("tar -czf shop.tgz shop").succeeds();

        await up({ charts: [{ name: "shop", file: "shop.tgz" }] }, "single");
        await kubectl("delete --namespace kube-system configmap pulumi-kubeadm");
        await cli("repair --yes");

        assert.equal(await kubectl("get configmap shop --output name"), "configmap/shop\n");
        await kubectl("get --namespace kube-system configmap pulumi-kubeadm");
        await cli("destroy --yes");
    });

    it("get external etcd from an inventory, and replace its dead first member", async () => {
        await Promise.all([51, 52, 53].map(newServer));
        const inventory = "[kube_control_plane]\nsrv40\n[etcd]\nsrv[51:53]\n[all:vars]\nansible_user=admin\n";
        writeIn(user.folder, "hosts.ini", inventory);
        await user.types("rm Pulumi.single.yaml; chmod -x hosts.ini").succeeds();
        await cli(`init external --inventory hosts.ini ${setFlags({})}`);
        await cli("up --merge-kubeconfig");
        await kubectl("create secret generic before");
        await machines.kill(51);

        await up({ "hosts.etcd-1": await newServer(54) }, "external");

        assert.equal(await kubectl("get secrets --output name"), "secret/before\n");
        await waitFor("a healthy status", 120, () => cli("status"));
        await cli("destroy --yes");
    });
});

async function newServer(number: number): Promise<ExistingMachine> {
    const machine = await servers.make(number);
    user.knows(`srv${number}`, machine, "ProxyJump jump");
    return machine;
}

async function replacementOf(controlPlane: number): Promise<Settings> {
    numbers[controlPlane - 1] = 20 + controlPlane;
    return { [`hosts.control-plane-${controlPlane}`]: await newServer(20 + controlPlane) };
}

/** Containers need settings that servers do not, and have no internet. */
function setFlags(settings: Settings): string {
    const entries = Object.entries({ ...containerSettings, ...settings });
    return entries.map(([key, value]) => `--set ${key}=${quote(JSON.stringify(value))}`).join(" ");
}

function cli(args: string): Promise<string> {
    return user.types(`npx pulumi-kubeadm ${args}`).succeeds();
}

function kubectl(args: string): Promise<string> {
    return user.types(`kubectl ${args}`).succeeds();
}

async function up(settings: Settings, stack = "prod"): Promise<void> {
    user.edits(stack, settings);
    await cli("up --yes");
}

async function isUntouched(number: number): Promise<void> {
    assert.equal(await machines.on(number, "ls -d /usr/bin/{curl,ip} /var/lib/pulumi-kubeadm || true"), "");
}

async function nodesAre(names: readonly string[], version: string): Promise<void> {
    const rows = lines(await kubectl("get nodes")).map((line) => line.split(/ +/));
    assert.deepEqual(
        rows.slice(1).map(([name, status, , , kubelet]) => [name, status, kubelet]),
        names.map((name) => [name, "Ready", `v${version}`]),
    );
}

async function isWhole(version: string): Promise<void> {
    await nodesAre(controlPlanes, version);
    assert.equal(await kubectl("get secrets --output name"), "secret/before\n");
    assert.equal(await kubectl("get secret before --output 'jsonpath={.data.password}'"), btoa(password));
    await waitFor("a healthy status", 120, () => cli("status"));
}
