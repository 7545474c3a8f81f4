import assert from "node:assert/strict";
import { type FakeNode, fakeNode, type Run } from "../../../support/fakeNode";
import { programScript } from "../../../support/programScripts";

const admit = programScript("admit");
const admitWithoutEtcd = programScript("admit", "etcdctl");

/** The state of etcd. Members are identified by the last digit of their address. */
interface Quorum {
    readonly title: string;
    readonly members: readonly number[];
    readonly declared: number;
    readonly unhealthy?: readonly number[];
    /** Members that have been added and never started. */
    readonly unstarted?: readonly number[];
    /** Control planes whose API servers are Ready. Defaults to all members. */
    readonly apiServers?: readonly number[];
}

describe("the eviction of a control plane", () => {
    const allowed: readonly Quorum[] = [
        { title: "all 3 members are healthy", members: [1, 2, 3], declared: 3 },
        { title: "it is the only unhealthy member", members: [1, 2, 3], declared: 3, unhealthy: [2] },
        {
            title: "it and one other of 5 members are unhealthy",
            members: [1, 2, 3, 4, 5],
            declared: 5,
            unhealthy: [2, 5],
            apiServers: [1, 3, 4],
        },
        {
            title: "it is unhealthy, and another unhealthy member was already removed",
            members: [1, 2, 3, 4],
            declared: 5,
            unhealthy: [2],
            apiServers: [1, 3, 4],
        },
        { title: "scaling from 5 members to 3", members: [1, 2, 3, 4, 5], declared: 3 },
        { title: "there are 3 old and 3 new members", members: [1, 2, 3, 4, 5, 6], declared: 3 },
        { title: "scaling from 3 members to 1", members: [1, 2, 3], declared: 1 },
        { title: "it is not an etcd member", members: [1, 3], declared: 3 },
        { title: "its own API server is not Ready", members: [1, 2, 3], declared: 3, apiServers: [1] },
    ];

    allowed.forEach((quorum) => {
        it(`goes ahead when ${quorum.title}`, () => {
            const { node, run } = evict(quorum);

            assert.equal(run.status, 0, run.stderr);
            assert.ok(changesOf(node).includes("delete node control-plane-2 --ignore-not-found"));
        });
    });

    const refused: readonly (Quorum & { readonly seen: RegExp })[] = [
        {
            title: "another member is not healthy",
            members: [1, 2, 3],
            declared: 3,
            unhealthy: [3],
            seen: /seen: {4}control-plane-2 cannot be removed safely: .*10\.0\.0\.13:2379 is unhealthy/,
        },
        {
            title: "it and another member are not healthy",
            members: [1, 2, 3],
            declared: 3,
            unhealthy: [2, 3],
            seen: /seen: {4}control-plane-2 cannot be removed safely: .*10\.0\.0\.13:2379 is unhealthy/,
        },
        {
            title: "it and half of the others are not healthy",
            members: [1, 2, 3, 4, 5],
            declared: 5,
            unhealthy: [2, 4, 5],
            seen: /seen: {4}control-plane-2 cannot be removed safely: .*10\.0\.0\.14:2379 is unhealthy/,
        },
        {
            title: "there are fewer members than declared",
            members: [1, 2],
            declared: 3,
            seen: /seen: {4}control-plane-2 cannot be removed safely: etcd has 2 members, but 3 are configured: control-plane-1 control-plane-2\n/,
        },
        {
            title: "another control plane's API server is not Ready",
            members: [1, 2, 3],
            declared: 3,
            apiServers: [2, 3],
            seen: /control-plane-2 cannot be removed safely: 1 other API servers are Ready, 2 required\n/,
        },
        {
            title: "another member has not started",
            members: [1, 2, 3, 4],
            unstarted: [4],
            declared: 3,
            seen: /seen: {4}control-plane-2 cannot be removed safely: an etcd member has not started\n/,
        },
        {
            title: "it is the only member",
            members: [2],
            declared: 1,
            seen: /seen: {4}control-plane-2 cannot be removed safely: no other node has a running etcd member\n/,
        },
    ];

    refused.forEach((quorum) => {
        it(`waits, then changes nothing, when ${quorum.title}`, () => {
            const { node, run } = evict(quorum);

            assert.equal(run.status, 97);
            assert.match(run.stderr, /waited 900 s for etcd and the API to be healthy without control-plane-2/);
            assert.match(run.stderr, quorum.seen);
            assert.deepEqual(changesOf(node), []);
        });
    });

    it("counts nodes with custom names towards their pool", () => {
        const node = fakeNode();
        node.stub("kubectl", {
            "{.data.nodes-control-plane}": "echo 3 1/a=control-plane-1 b=worker-1",
            "get nodes": "printf '%s True\\n' a b",
            'type=="Ready"': "echo True",
        });

        const run = node.run(admitWithoutEtcd, { ...values, HAS_ETCD: false }, "delete");

        assert.match(run.stderr, /1 of 3 nodes would remain available, 2 required/);
    });

    it("waits for the other API servers with external etcd too", () => {
        const node = fakeNode();
        const names = [1, 2, 3].map((number) => `control-plane-${number}`);
        node.stub("kubectl", {
            "{.data.nodes-control-plane}": "echo 3 1",
            "component=kube-apiserver": `echo kube-apiserver-${names.join(" True; echo kube-apiserver-")} False`,
            "get nodes": `printf '%s True\\n' ${names.join(" ")}`,
            'type=="Ready"': "echo True",
        });

        const run = node.run(admitWithoutEtcd, { ...values, HAS_ETCD: false }, "delete");

        assert.equal(run.status, 97);
        assert.match(run.stderr, /1 other API servers are Ready, 2 required\n/);
        assert.deepEqual(changesOf(node), []);
    });

    it("refuses when the desired number of control planes cannot be read", () => {
        const node = nodeWith({ title: "", members: [1, 2, 3], declared: 3 }, { "data.controlPlaneNodes": "exit 1" });
        const silent = nodeWith({ title: "", members: [1, 2, 3], declared: 3 }, { "data.controlPlaneNodes": "" });

        assert.equal(node.run(admit, values, "delete").status, 97);
        assert.match(
            silent.run(admit, values, "delete").stderr,
            /does not record the desired number of control planes/,
        );
        assert.deepEqual([...changesOf(node), ...changesOf(silent)], []);
    });

    it("waits until the others are healthy", () => {
        const node = nodeWith(
            { title: "", members: [1, 2, 3], declared: 3 },
            {
                "endpoint health": `[[ $(grep -c 'endpoint health' "$LOG/calls") -ge 3 ]]`,
            },
        );

        assert.equal(node.run(admit, values, "delete").status, 0);
    });

    it("checks the health of all remaining members, from another node's etcd pod", () => {
        const { node } = evict({ title: "", members: [1, 2, 3], declared: 3 });

        const [health = ""] = node.calls("kubectl").filter((line) => line.includes("endpoint health"));
        assert.match(health, / exec etcd-control-plane-1 -- etcdctl /);
        assert.match(health, / --endpoints https:\/\/10\.0\.0\.11:2379,https:\/\/10\.0\.0\.13:2379$/);
    });

    it("drains, creates a rejoin token, deletes the Node, moves leadership, removes the member, then revokes the token", () => {
        const { node, run } = evict({ title: "", members: [1, 2, 3], declared: 3 });

        assert.deepEqual(run.stdout.trim().split("\n"), [
            "control-plane-2: waiting until this control plane can be removed safely",
            "control-plane-2: draining the node",
            "control-plane-2: deleting the node",
            "control-plane-2: removing the etcd member",
            "control-plane-2: revoking the join token",
        ]);
        assert.deepEqual(changesOf(node), [
            "annotate --overwrite node control-plane-2 pulumi-kubeadm/drained=leaving",
            "drain control-plane-2 --ignore-daemonsets --delete-emptydir-data --force --timeout 30s",
            "apply --server-side --field-manager pulumi-kubeadm --validate=false --filename -",
            "delete node control-plane-2 --ignore-not-found",
            "delete pod etcd-control-plane-2 kube-apiserver-control-plane-2 --ignore-not-found --force --grace-period 0",
            "move-leader 3333 --endpoints https://10.0.0.12:2379",
            "member remove 2222",
            "delete secret bootstrap-token-abcdef --ignore-not-found",
        ]);
    });

    it("holds the pool lock on the admin machine", () => {
        const { node } = evict({ title: "", members: [1, 2, 3], declared: 3 });

        assert.deepEqual(node.calls("flock"), ["flock --nonblock 9", "flock --nonblock 8"]);
        assert.equal(node.exists("/run/pulumi-kubeadm-control-plane.lock"), true);
    });

    it("waits for the pool lock, and does not query etcd meanwhile", () => {
        const node = nodeWith({ title: "", members: [1, 2, 3], declared: 3 });
        node.stub("flock", { "--nonblock 8": "exit 1" });

        const run = node.run(admit, values, "delete");

        assert.match(
            run.stderr,
            /seen: {4}control-plane-2 cannot be removed safely: another node of the pool control-plane is joining, being drained or leaving/,
        );
        assert.deepEqual(
            node.calls("kubectl").filter((line) => line.includes("etcdctl")),
            [],
        );
        assert.deepEqual(changesOf(node), []);
    });

    it("releases the pool lock while it is blocked", () => {
        const { node } = evict({ title: "", members: [1, 2, 3], declared: 3, unhealthy: [3] });

        assert.deepEqual(node.calls("flock").slice(-2), ["flock --nonblock 8", "flock --unlock 8"]);
    });
});

describe("the removal of an etcd member", () => {
    it("is retried while etcd refuses it, with a leadership transfer before each attempt", () => {
        const node = nodeWith(
            { title: "", members: [1, 2, 3], declared: 3 },
            { "member remove": `[[ $(grep -c 'member remove' "$LOG/calls") -ge 2 ]]` },
        );

        const run = node.run(admit, values, "delete");

        assert.equal(run.status, 0, run.stderr);
        const tried = ["move-leader 3333 --endpoints https://10.0.0.12:2379", "member remove 2222"];
        assert.deepEqual(changesOf(node).slice(-5, -1), [...tried, ...tried]);
    });

    it("reports etcd's error and keeps the join token if it never succeeds", () => {
        const node = nodeWith(
            { title: "", members: [1, 2, 3], declared: 3 },
            { "member remove": "echo 'etcdserver: unhealthy cluster' >&2; exit 1" },
        );

        const run = node.run(admit, values, "delete");

        assert.match(run.stderr, /seen: {4}could not remove the etcd member: etcdserver: unhealthy cluster\n/);
        const changes = changesOf(node);
        assert.ok(
            changes.some((line) => line.startsWith("apply ")),
            "who takes this back can join",
        );
        assert.ok(!changes.some((line) => line.startsWith("delete secret ")));
    });
});

describe("the eviction of a worker", () => {
    const leaving = [
        "apply --server-side --field-manager pulumi-kubeadm --validate=false --filename -",
        "delete node worker-1 --ignore-not-found",
        "delete secret bootstrap-token-abcdef --ignore-not-found",
    ];

    it("cordons, drains and deletes the Node, and does not query etcd", () => {
        const { node, run } = evictWorker();

        assert.deepEqual(run.stdout.trim().split("\n"), [
            "worker-1: waiting until the pool's maxUnavailable allows the removal",
            "worker-1: draining the node",
            "worker-1: deleting the node",
            "worker-1: revoking the join token",
        ]);
        assert.deepEqual(changesOf(node), [mark, "cordon worker-1", drain, ...leaving]);
        assert.deepEqual(
            node.calls("kubectl").filter((line) => line.includes("etcd")),
            [],
        );
    });

    it("waits for volumes to detach, and continues after a timeout", () => {
        const attached = "printf '%s\\n' 'worker-2 pv-1' 'worker-1 pv-2'";
        const { node, run } = evictWorker({ "get volumeattachments": attached });

        assert.match(run.stderr, /waited 120 s for the volumes of worker-1 to be detached; last seen: pv-2\n/);
        assert.deepEqual(changesOf(node), [mark, "cordon worker-1", drain, ...leaving]);
    });

    it("releases the pool lock, so that drains can run in parallel", () => {
        const { node } = evictWorker();

        assert.deepEqual(node.calls("flock"), ["flock --nonblock 9", "flock --nonblock 8", "flock --unlock 8"]);
        assert.equal(node.exists("/run/pulumi-kubeadm-worker.lock"), true);
    });

    it("skips the wait and the drain for a node that is not Ready", () => {
        const { node } = evictWorker({ [ready]: "echo Unknown", [nodesOfPool]: "" });

        assert.deepEqual(changesOf(node), leaving);
    });

    it("fails if the node's Ready condition cannot be read", () => {
        const { node, run } = evictWorker({ [ready]: "exit 1" });

        assert.equal(run.status, 97);
        assert.match(run.stderr, /seen: {4}could not read whether worker-1 is Ready\n/);
        assert.deepEqual(changesOf(node), []);
    });

    it("keeps draining if a later read of the Ready condition fails", () => {
        const { node, run } = evictWorker({
            [ready]: `[[ $(grep -c 'kubectl.* cordon' "$LOG/calls") == 1 && $(grep -c 'type=="Ready"' "$LOG/calls") == 4 ]] && exit 1; echo True`,
        });

        assert.equal(run.status, 0, run.stderr);
        assert.deepEqual(changesOf(node), [mark, "cordon worker-1", drain, ...leaving]);
    });

    it("does not cordon a node that it cannot annotate, since nothing would uncordon it", () => {
        const { node, run } = evictWorker({ [cordon]: "exit 1" });

        assert.equal(run.status, 97);
        assert.deepEqual(changesOf(node), []);
    });

    it("skips the drain if there is no Node object", () => {
        const { node } = evictWorker({ [ready]: "" });

        assert.deepEqual(changesOf(node), leaving);
    });

    it("stops draining a node that becomes unreachable", () => {
        const { node } = evictWorker({
            [ready]: `[[ $(grep -c 'kubectl.* drain' "$LOG/calls") == 0 ]] && echo True || echo Unknown`,
            " drain ": "exit 1",
        });

        assert.deepEqual(changesOf(node), [mark, "cordon worker-1", drain, ...leaving]);
    });

    const pools: readonly { title: string; declared: string; others: readonly string[]; goes: boolean }[] = [
        {
            title: "enough other workers are Ready",
            declared: "3 1",
            others: ["worker-2 True", "worker-3 True"],
            goes: true,
        },
        { title: "the pool shrinks", declared: "2 1", others: ["worker-2 True", "worker-3 True"], goes: true },
        { title: "it is the only worker", declared: "1 1", others: [], goes: true },
        { title: "the pool is not declared any more", declared: "", others: [], goes: true },
        {
            title: "the pool allows a second unavailable worker",
            declared: "3 2",
            others: ["worker-2 True", "worker-3 Unknown"],
            goes: true,
        },
        {
            title: "another worker is not Ready",
            declared: "3 1",
            others: ["worker-2 True", "worker-3 False"],
            goes: false,
        },
        {
            title: "another worker is being removed",
            declared: "3 1",
            others: ["worker-2 True", "worker-3 True true"],
            goes: false,
        },
        { title: "another worker is still joining", declared: "3 1", others: ["worker-2 True"], goes: false },
        {
            title: "its replacement is Ready",
            declared: "2 1",
            others: ["worker-1-i0a1b2 True"],
            goes: true,
        },
        {
            title: "all other nodes belong to other pools",
            declared: "2 1",
            others: [
                "gpu-1 True",
                "worker-a-1 True",
                "worker-1-1 True",
                "worker-1-2-i0a1b2 True",
                "control-plane-1 True",
            ],
            goes: false,
        },
    ];

    for (const { title, declared, others, goes } of pools) {
        it(`${goes ? "goes ahead" : "waits, then changes nothing,"} when ${title}`, () => {
            const { node, run } = evictWorker({
                [record]: `echo ${declared}`,
                [nodesOfPool]: `printf '%s\\n' 'worker-1 True' ${others.map((each) => `'${each}'`).join(" ")}`,
            });

            assert.equal(run.status, goes ? 0 : 97, run.stderr);
            assert.deepEqual(changesOf(node), goes ? [mark, "cordon worker-1", drain, ...leaving] : []);
        });
    }

    it("reports how many nodes would remain available", () => {
        const { run } = evictWorker({ [nodesOfPool]: "printf '%s\\n' 'worker-1 True' 'worker-2 False'" });

        assert.match(run.stderr, /waited 1800 s for the pool worker to have enough available nodes without worker-1/);
        assert.match(
            run.stderr,
            /seen: .* the pool worker would be unavailable: 0 of 2 nodes would remain available, 1 required\n/,
        );
        assert.match(run.stderr, /repair: {2}repair or remove those nodes, or raise the pool's maxUnavailable\n/);
    });
});

describe("a drain that times out", () => {
    const refused =
        'error when evicting pods/"db-0" -n "shop" (will retry after 5s): ' +
        "Cannot evict pod as it would violate the pod's disruption budget.";
    const unfinished = [
        'error when waiting for pod "job-x" in namespace "batch" to terminate: global timeout reached: 30s',
        "There are pending nodes to be drained:",
    ].join("\n");

    it("reports the pod, its PodDisruptionBudget and the healthy pod counts", () => {
        const { run } = evictWorker({
            " drain ": says(refused),
            "get poddisruptionbudgets": "printf '%s\\n' 'db 2 2 app=db,tier=data,' 'web 1 1 app=web,'",
            "--selector app=db,tier=data --field-selector metadata.name=db-0": "echo pod/db-0",
        });

        assert.match(
            run.stderr,
            /seen: {4}the drain of worker-1 timed out: pod shop\/db-0 is blocked by the PodDisruptionBudget db, which needs 2 healthy pods and has 2\n/,
        );
        assert.match(run.stderr, /FAILED {2}worker-1, while: draining the node\n/);
        assert.match(run.stderr, /repair: {2}free capacity on other nodes, add a replica, or relax the budget\n/);
    });

    it("reports a pod that does not terminate", () => {
        const { run } = evictWorker({ " drain ": says(unfinished) });

        assert.match(run.stderr, /seen: {4}the drain of worker-1 timed out: pod batch\/job-x has not terminated\n/);
    });

    it("reports any other kubectl error verbatim", () => {
        const { run } = evictWorker({ " drain ": says("error: the server is on fire") });

        assert.match(run.stderr, /seen: {4}the drain of worker-1 timed out: error: the server is on fire\n/);
    });

    it("keeps the Node and uncordons it", () => {
        const { node } = evictWorker({ " drain ": says(refused) });

        assert.deepEqual(changesOf(node), [
            mark,
            "cordon worker-1",
            drain,
            drain,
            "uncordon worker-1",
            "annotate node worker-1 pulumi-kubeadm/drained-",
        ]);
    });

    it("keeps someone else's cordon", () => {
        const { node } = evictWorker({ " drain ": says(refused), [cordon]: "echo worker-1true" });

        assert.deepEqual(changesOf(node), ["cordon worker-1", drain, drain]);
    });

    function says(words: string): string {
        return `cat >&2 <<'WORDS'\n${words}\nWORDS\nexit 1\n`;
    }
});

const ready = 'get node worker-1 --ignore-not-found --output jsonpath={.status.conditions[?(@.type=="Ready")].status}';
const mark = "annotate --overwrite node worker-1 pulumi-kubeadm/drained=leaving";
const drain = "drain worker-1 --ignore-daemonsets --delete-emptydir-data --force --timeout 30s";
const cordon = "jsonpath={.metadata.name}{.spec.unschedulable}";
const nodesOfPool = "get nodes";
const record = "maxUnavailable-worker";

/** Evicts worker-1 from a pool of two. `answers` overrides the kubectl stub. */
function evictWorker(answers: Record<string, string> = {}): { node: FakeNode; run: Run } {
    const node = fakeNode();
    node.stub("kubectl", {
        ...answers,
        [record]: answers[record] ?? "echo 2 1",
        [nodesOfPool]: answers[nodesOfPool] ?? "printf '%s\\n' 'worker-1 True' 'worker-2 True'",
        [ready]: answers[ready] ?? "echo True",
        [cordon]: answers[cordon] ?? `grep -q ' cordon ' "$LOG/calls" && echo worker-1true || echo worker-1`,
        "annotations.pulumi-kubeadm/drained}": `grep -q 'drained=leaving' "$LOG/calls" && echo leaving`,
    });
    const values = { ...valuesOf("worker-1", "10.0.0.101"), HAS_ETCD: false, POOL: "worker" };
    return { node, run: node.run(admitWithoutEtcd, values, "delete") };
}

const values = { ...valuesOf("control-plane-2", "10.0.0.12"), HAS_ETCD: true, POOL: "control-plane" };

function valuesOf(name: string, address: string) {
    return {
        NODE: name,
        PLACE: name,
        ADDRESS: address,
        IDENTITY: "container-2",
        KUBECONFIG_TEXT: "the kubeconfig",
        TOKEN_ID: "abcdef",
        TOKEN_SECRET: "0123456789abcdef",
        TOKEN_MINUTES: 60,
        ADMISSION: "2026-11-21T08:00:00Z",
    };
}

function evict(quorum: Quorum): { node: FakeNode; run: Run } {
    const node = nodeWith(quorum);
    return { node, run: node.run(admit, values, "delete") };
}

/** An admin machine of a cluster with this etcd. */
function nodeWith(
    { members, declared, unhealthy = [], unstarted = [], apiServers = members }: Quorum,
    answers: Record<string, string> = {},
) {
    const node = fakeNode();
    const list = members.map((id) =>
        unstarted.includes(id)
            ? `${String(id).repeat(4)}, unstarted, , https://10.0.0.1${id}:2380, , true`
            : `${String(id).repeat(4)}, started, control-plane-${id}, https://10.0.0.1${id}:2380, https://10.0.0.1${id}:2379, false`,
    );
    const health = members.map((id) => {
        const answer = unhealthy.includes(id) ? "is unhealthy; status=1" : "is healthy";
        return `[[ $line != *10.0.0.1${id}:2379* ]] || { echo 10.0.0.1${id}:2379 ${answer}; }`;
    });
    node.stub("kubectl", {
        ...answers,
        "data.controlPlaneNodes": `echo ${declared}`,
        "component=kube-apiserver": members
            .map((id) => `echo kube-apiserver-control-plane-${id} ${apiServers.includes(id) ? "True" : "False"}`)
            .join("; "),
        "get pods": `printf 'etcd-control-plane-%s\\n' ${members.join(" ")}`,
        "member list": `cat <<'LIST'\n${list.join("\n")}\nLIST\n`,
        "endpoint health": ["", "status=0", ...health, "exit $status"].join("\n"),
        'type=="Ready"': "echo True",
        "jsonpath={.metadata.name}{.spec.unschedulable}": "echo control-plane-2",
        ...answers,
    });
    return node;
}

/** The mutating kubectl calls, from the verb on. */
function changesOf(node: FakeNode): string[] {
    return node
        .calls("kubectl")
        .flatMap(
            (line) =>
                / ((?:cordon|uncordon|drain|apply|delete|member remove|move-leader|label|taint|annotate) .*)$/.exec(
                    line,
                )?.[1] ?? [],
        );
}
