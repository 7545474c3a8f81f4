import assert from "node:assert/strict";
import type { LocalCluster } from "./cluster";
import { waitFor } from "./command";
import { asks } from "./workload";

const ports = [8080, 8081] as const;
const server = "server";

/** Client pods. They vary by node ("near" is the server's), by role label and by namespace. */
const clients = {
    "friend-near": { namespace: "policies", role: "friend", isNear: true },
    "friend-far": { namespace: "policies", role: "friend", isNear: false },
    "stranger-near": { namespace: "policies", role: "stranger", isNear: true },
    "stranger-far": { namespace: "policies", role: "stranger", isNear: false },
    "neighbour-far": { namespace: "policies-next", role: "stranger", isNear: false },
} as const;

type Client = keyof typeof clients;

const everyone = Object.keys(clients) as Client[];
const ofServer = { podSelector: { matchLabels: { role: server } } };

interface Case {
    readonly title: string;
    readonly spec: unknown;
    /** The clients that can reach the first and the second port. */
    readonly reaches: readonly [readonly Client[], readonly Client[]];
}

const cases: readonly Case[] = [
    { title: "deny all", spec: { ...ofServer, policyTypes: ["Ingress"] }, reaches: [[], []] },
    {
        title: "allow by label",
        spec: { ...ofServer, ingress: [{ from: [{ podSelector: { matchLabels: { role: "friend" } } }] }] },
        reaches: [
            ["friend-near", "friend-far"],
            ["friend-near", "friend-far"],
        ],
    },
    {
        title: "allow by namespace",
        spec: {
            ...ofServer,
            ingress: [
                { from: [{ namespaceSelector: { matchLabels: { "kubernetes.io/metadata.name": "policies-next" } } }] },
            ],
        },
        reaches: [["neighbour-far"], ["neighbour-far"]],
    },
    {
        title: "allow one port",
        spec: { ...ofServer, ingress: [{ ports: [{ port: ports[1] }] }] },
        reaches: [[], everyone],
    },
    {
        title: "deny what strangers send",
        spec: { podSelector: { matchLabels: { role: "stranger" } }, policyTypes: ["Egress"] },
        reaches: [
            ["friend-near", "friend-far", "neighbour-far"],
            ["friend-near", "friend-far", "neighbour-far"],
        ],
    },
];

/** Asserts that each kind of NetworkPolicy is enforced for a server on node `near` and clients on both nodes. */
export async function policiesHold(cluster: LocalCluster, near: string, far: string): Promise<void> {
    const image = await cluster.imageWithServer();
    const made = {
        apiVersion: "v1",
        kind: "List",
        items: [
            ...["policies", "policies-next"].map((name) => ({
                apiVersion: "v1",
                kind: "Namespace",
                metadata: { name },
            })),
            pod(server, { namespace: "policies", role: server, node: near }, image),
            ...everyone.map((name) => pod(name, { ...clients[name], node: clients[name].isNear ? near : far }, image)),
        ],
    };
    await cluster.kubectl(["apply", "--filename", "-"], made);
    try {
        for (const namespace of ["policies", "policies-next"]) {
            const flags = ["--all", "--namespace", namespace, "--for", "condition=Ready", "--timeout", "120s"];
            await cluster.kubectl(["wait", "pods", ...flags]);
        }
        const path = "jsonpath={.status.podIP}";
        const address = await cluster.kubectl(["get", "pod", server, "--namespace", "policies", "--output", path]);
        await reach(cluster, address, [everyone, everyone], "without a policy");
        for (const { title, spec, reaches } of cases) {
            const metadata = { name: "tried", namespace: "policies" };
            const policy = { apiVersion: "networking.k8s.io/v1", kind: "NetworkPolicy", metadata, spec };
            await cluster.kubectl(["apply", "--filename", "-"], policy);
            await reach(cluster, address, reaches, title);
        }
    } finally {
        // Wait for the deletion, or its load would skew the next test's measurements.
        await cluster.kubectl(["delete", "namespace", "policies", "policies-next"]);
    }
}

/** Waits until exactly the expected clients reach the server, then checks once more. */
async function reach(cluster: LocalCluster, address: string, expected: Case["reaches"], title: string): Promise<void> {
    const seen = (): Promise<Client[][]> => Promise.all(ports.map((port) => reaching(cluster, `${address} ${port}`)));
    await waitFor(`the policy to hold: ${title}`, 60, async () => {
        assert.deepEqual(await seen(), expected);
        return true;
    });
    assert.deepEqual(await seen(), expected, title);
}

async function reaching(cluster: LocalCluster, place: string): Promise<Client[]> {
    const tried = everyone.map(async (name) => {
        const shell = ["/bin/busybox", "sh", "-c", asks(place)];
        const exec = ["exec", name, "--namespace", clients[name].namespace, "--", ...shell];
        return cluster.kubectl(exec).then(
            () => [name],
            () => [],
        );
    });
    return (await Promise.all(tried)).flat();
}

function pod(
    name: string,
    { namespace, role, node }: { namespace: string; role: string; node: string },
    image: string,
) {
    const serve = ports.map((port) => `busybox httpd -p ${port} -h /tmp`).join("; ");
    const command = ["/bin/busybox", "sh", "-c", `echo here >/tmp/index.html; ${serve}; exec busybox sleep 100000`];
    const readinessProbe = { httpGet: { port: ports[0] }, periodSeconds: 1 };
    return {
        apiVersion: "v1",
        kind: "Pod",
        metadata: { name, namespace, labels: { role } },
        spec: {
            nodeName: node,
            terminationGracePeriodSeconds: 0,
            containers: [{ name, image, command, readinessProbe }],
        },
    };
}
