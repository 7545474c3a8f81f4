import assert from "node:assert/strict";
import { run, waitFor } from "../support/command";
import { replacing } from "../support/events";
import { Impostor, type Token } from "../support/impostor";
import { cluster, nodes } from "../support/shared";

const endpoint = "172.31.240.5";
const computer = "172.31.240.1";
const hostKey = "/etc/ssh/ssh_host_ed25519_key";

/**
 * The cluster-wide steps that accompany a machine's own: one records each pool's desired size, and one checks DNS
 * at the end.
 */
const recordedSize = replacing("e2e-declare");
const isLookAtDns = (step: string): boolean => step.endsWith(" e2e-dns");

describe("an update that meets a wrong host key and a wrong CA", () => {
    let impostor: Impostor;
    let output: string;
    let worked: string[];
    let loginsBefore: string;

    before(async () => {
        await cluster.isStarted();
        impostor = await Impostor.start({
            listensOn: computer,
            endpoint,
            identity: await identity(),
            token: tokenOfNewcomer,
        });
        await takeAnotherHostKey();
        loginsBefore = await logins();
        cluster.configure({ workerNodes: 3 });

        const change = cluster.start("--replace", "**::worker-1-prepare", "--continue-on-error");
        await Promise.race([divert("worker-3", impostor.port), change.finished]);
        output = await change.fails();
        worked = [...change.events.work(), ...change.events.rolledOut()];
    });

    after(async () => {
        impostor.stop();
        await putHostKeyBack();
    });

    it("refuses the machine with the wrong host key, and runs nothing on it", async () => {
        assert.match(output, /worker-1-prepare[^]*Host key verification failed/);
        assert.equal(await logins(), loginsBefore);
    });

    it("fails the join through a load balancer with the wrong CA, and reports the cause", () => {
        assert.match(output, /FAILED {2}worker-3, while: kubeadm join/);
        assert.match(output, /cause: +the endpoint has a certificate from another CA/);
    });

    it("touches no other machine", () => {
        const others = worked.filter((step) => !/worker-3| worker-(1-prepare|rollout)$/.test(step));
        assert.deepEqual(others.filter((step) => !isLookAtDns(step)).sort(), recordedSize.sort());
    });

    it("completes once both faults are fixed", async () => {
        await putHostKeyBack();
        await cluster.onMachine("worker-3", "iptables --table nat --flush OUTPUT");

        await cluster.start().succeeds();

        assert.deepEqual(await cluster.readyNodes(), [...nodes, "worker-3"]);
    });

    it("removes the new worker again without touching another machine", async () => {
        cluster.configure({ workerNodes: 2 });
        const change = cluster.start();
        await change.succeeds();

        assert.deepEqual(await cluster.readyNodes(), nodes);
        const others = change.events.work().filter((step) => !step.includes("worker-3"));
        assert.deepEqual(
            others.sort(),
            [...recordedSize, ...["worker-rollout", "e2e-dns"].flatMap(replacing), "update e2e-state-record"].sort(),
        );
        assert.deepEqual(change.events.rolledOut(), []);
    });
});

async function takeAnotherHostKey(): Promise<void> {
    const generate = `ssh-keygen -q -t ed25519 -N '' -f ${hostKey}`;
    await cluster.onMachine("worker-1", `mv ${hostKey} ${hostKey}.own; ${generate}; systemctl restart ssh`);
}

async function putHostKeyBack(): Promise<void> {
    const script = `[[ ! -e ${hostKey}.own ]] || mv ${hostKey}.own ${hostKey}; rm -f ${hostKey}.pub; systemctl restart ssh`;
    await cluster.onMachine("worker-1", script);
}

/** A self-signed certificate for the endpoint, unrelated to the cluster's CA. */
async function identity(): Promise<{ cert: string; key: string }> {
    const flags = `-x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 1 -subj /CN=kubernetes -addext subjectAltName=IP:${endpoint}`;
    const text = await cluster.onMachine(
        "load-balancer",
        `openssl req ${flags} -keyout /dev/stdout -out /dev/stdout 2>/dev/null`,
    );
    const [key, cert] = text.split(/(?=-----BEGIN CERTIFICATE)/);
    return { cert: cert ?? "", key: key ?? "" };
}

async function tokenOfNewcomer(): Promise<Token> {
    const selector = ["--namespace", "kube-system", "--field-selector", "type=bootstrap.kubernetes.io/token"];
    const template = "jsonpath={.items[0].data.token-id} {.items[0].data.token-secret}";
    const [id, secret] = (await cluster.kubectl(["get", "secrets", ...selector, "--output", template]))
        .split(" ")
        .map((text) => Buffer.from(text, "base64").toString());
    return { id: id ?? "", secret: secret ?? "" };
}

/** Redirects a machine's API traffic to the impostor as soon as the machine exists. */
async function divert(machine: string, port: number): Promise<void> {
    const rule = `--destination ${endpoint} --protocol tcp --dport 6443 --jump DNAT --to-destination ${computer}:${port}`;
    await waitFor(`the machine ${machine}`, 120, async () => {
        await run("docker", [
            "exec",
            cluster.container(machine),
            "iptables",
            "--table",
            "nat",
            "--append",
            "OUTPUT",
            ...rule.split(" "),
        ]);
        return true;
    });
}

function logins(): Promise<string> {
    return cluster.onMachine("worker-1", "journalctl --unit ssh --output cat --no-pager | grep --count ^Accepted");
}
