import assert from "node:assert/strict";
import { gunzipSync } from "node:zlib";
import { parse } from "yaml";
import { localAddress } from "../../../../components/platforms/local/addresses";
import { keyPair } from "../../../support/keyPair";
import { isSettled } from "../../support/change";
import { run, waitFor } from "../../support/command";
import { containerMachine } from "../../support/existingMachines";
import { FakeAws } from "../../support/fakeAws";
import { cluster } from "../../support/oneNodeCluster";
import { handOverTokens, pool, userDataFor } from "../../support/selfJoining";

const subnet = "172.31.215.0/24";

/** Self-joining machines; the second one is killed while it joins. */
const straight = { name: "self-1", id: "i-0aaaaaaaaaaaaaaa1", address: "172.31.215.201" };
const killed = { name: "self-2", id: "i-0aaaaaaaaaaaaaaa2", address: "172.31.215.202" };

describe("machines that join through user data", () => {
    const aws = new FakeAws(pool.parameter, pool.group);
    let environment = "";

    before(async () => {
        await cluster.ensure();
        environment = await aws.listen("172.31.215.1");
        const address = localAddress(subnet, "control-plane-1");
        aws.add({ id: "i-0ccccccccccccccc1", address, allowed: "PutParameter" });
        await Promise.all([straight, killed].map((machine) => make(machine)));
    });

    after(async () => {
        await Promise.all([straight, killed].map((machine) => localMachine(machine, "delete")));
        await aws.stop();
    });

    it("wait until a control plane publishes a token", async () => {
        await Promise.all([straight, killed].map((machine) => boot(machine)));

        await waitFor("a machine to ask for its token", 120, async () =>
            (await journal(straight)).includes("reading the join token") ? true : undefined,
        );
        assert.deepEqual(await cluster.readyNodes(), ["control-plane-1"]);
        assert.deepEqual(aws.values, []);
    });

    it("get a token that a control plane creates and stores in the SSM parameter", async () => {
        await cluster.onMachine("control-plane-1", handOverTokens(environment));

        const token = await waitFor("a token in the parameter", 60, () => aws.values.at(-1));
        assert.match(token, /^[a-z0-9]{6}\.[a-z0-9]{16}$/);
        const path = "jsonpath={.data.expiration}";
        const secret = ["get", "secret", `bootstrap-token-${token.slice(0, 6)}`, "--output", path];
        const expiration = Buffer.from(await cluster.kubectl(["--namespace", "kube-system", ...secret]), "base64");
        const minutes = (Date.parse(expiration.toString()) - Date.now()) / 60_000;
        assert.ok(minutes > 58 && minutes <= 60, `${minutes} minutes`);
    });

    it("all become Ready nodes, even if killed while joining", async () => {
        await waitFor("kubeadm to join the machine", 120, async () =>
            (await onMachine(killed, "pidof kubeadm || true")) === "" ? undefined : true,
        );
        await run("docker", ["kill", cluster.container(killed.name)]);
        assert.ok(!(await cluster.readyNodes()).includes(killed.id));
        await run("docker", ["start", cluster.container(killed.name)]);

        const states = "systemctl is-active multi-user.target pulumi-kubeadm-self-join || true";
        await waitFor("its boot to end while it joins", 60, async () =>
            (await onMachine(killed, states)) === "active\nactive\n" ? true : undefined,
        );
        await waitFor("both to be Ready", 180, async () => {
            const ready = await cluster.readyNodes();
            return ready.includes(straight.id) && ready.includes(killed.id) ? true : undefined;
        });
        assert.match(await journal(straight), /i-0aaaaaaaaaaaaaaa1: joined the cluster$/m);
        await waitFor("both to have told their group", 60, () =>
            Promise.resolve(aws.launched.length === 2 ? true : undefined),
        );
        assert.deepEqual([...aws.launched].sort(), [straight.id, killed.id]);
        assert.deepEqual(aws.refusals, []);
    });

    it("have the provider ID, labels, taints and kubelet settings of their instance and pool", async () => {
        const node = JSON.parse(await cluster.kubectl(["get", "node", straight.id, "--output", "json"])) as {
            metadata: { labels: Record<string, string> };
            spec: { providerID: string; taints: unknown };
        };

        assert.equal(node.spec.providerID, `aws:///eu-central-1b/${straight.id}`);
        assert.deepEqual(node.spec.taints, [{ key: "example.com/pool", value: "self", effect: "NoSchedule" }]);
        const { labels } = node.metadata;
        assert.equal(labels["example.com/pool"], "self");
        assert.equal(labels["topology.kubernetes.io/zone"], "eu-central-1b");
        assert.equal(labels["node.kubernetes.io/lifecycle"], "spot");
        const kubelet = parse(await onMachine(straight, "cat /var/lib/kubelet/config.yaml")) as Record<string, unknown>;
        assert.equal(kubelet["shutdownGracePeriod"], "90s");
        assert.equal(kubelet["maxPods"], 30);
    });

    it("keep no token, and none is in their user data", async () => {
        const secrets = aws.values.map((token) => token.slice(7));
        assert.ok(secrets.length > 0);
        const patterns = secrets.join("\n");
        const folders = "/etc /usr/local/lib/pulumi-kubeadm /var/lib/cloud /var/lib/kubelet /var/log /root";
        const found = await onMachine(
            straight,
            `grep --recursive --files-with-matches --fixed-strings '${patterns}' ${folders} 2>/dev/null || true`,
        );
        assert.equal(found, "");
        // The user data is older than these tokens, so look for any token.
        const data = gunzipSync(Buffer.from(await userDataFor(cluster), "base64")).toString();
        assert.doesNotMatch(data, /\b[a-z0-9]{6}\.[a-z0-9]{16}\b/);
    });

    it("cause no change in the next update", async () => {
        await isSettled(cluster);
    });

    /** Creates a local machine that is not yet a node. */
    async function make(machine: typeof straight): Promise<void> {
        aws.add({ id: machine.id, address: machine.address, allowed: "GetParameter" });
        await localMachine(machine, "create");
        await onMachine(machine, `cat >/etc/environment <<'END'\n${environment}END\n`);
    }

    /** Runs the user data, as cloud-init does at first boot. */
    async function boot(machine: typeof straight): Promise<void> {
        const script = "/var/lib/cloud/instance/scripts/part-001";
        const data = await userDataFor(cluster);
        await onMachine(
            machine,
            `install -D --mode 0700 /dev/null ${script}\nbase64 --decode <<<'${data}' | gunzip >${script}\n${script}`,
        );
    }
});

function localMachine({ name, address }: typeof straight, action: "create" | "delete"): Promise<void> {
    const { private: hostKey, public: authorizedKey } = keyPair();
    return containerMachine(action, {
        name,
        cluster: cluster.container("").slice(0, -1),
        address,
        hostKey,
        authorizedKey,
    });
}

function onMachine(machine: typeof straight, script: string): Promise<string> {
    return cluster.onMachine(machine.name, script);
}

function journal(machine: typeof straight): Promise<string> {
    return onMachine(machine, "journalctl --unit pulumi-kubeadm-self-join --output cat --no-pager");
}
