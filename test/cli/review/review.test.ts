import assert from "node:assert/strict";
import { differences } from "../../../cli/review/against";
import { markdown } from "../../../cli/review/markdown";
import { type Diagnostic, type Preview, readPreview, type Step } from "../../../cli/review/preview";
import { reviewOf } from "../../../cli/review/review";
import { text } from "../../../cli/review/text";
import { type Announcement, encodeAnnouncement } from "../../../components/changes/announcement";

const componentType = "pulumi-kubeadm:index:KubeadmCluster";
const root = "urn:pulumi:dev::shop::pulumi:pulumi:Stack::shop-dev";

interface Resource {
    readonly urn: string;
    readonly parent: string;
    readonly custom: boolean;
}

function resource(type: string, name: string, parent?: Resource): Resource {
    const types = parent === undefined ? type : `${parent.urn.split("::")[2] ?? ""}$${type}`;
    const custom = !/^(kubeadm|pulumi-kubeadm|my):/.test(type);
    return { urn: `urn:pulumi:dev::shop::${types}::${name}`, parent: parent?.urn ?? root, custom };
}

function clusterOf(name: string, clusterName = name, parent?: Resource) {
    const component = resource(componentType, name, parent);
    const cluster = resource("kubeadm:index:Cluster", clusterName, component);
    const node = (machine: string) => resource("kubeadm:index:Node", `${name}-${machine}`, cluster);
    const log = (announcement: Announcement): Diagnostic => ({
        urn: component.urn,
        severity: "info",
        message: encodeAnnouncement(announcement),
    });
    return { component, cluster, node, log };
}

function step(op: string, { urn, ...state }: Resource, before = {}, after = {}): Step {
    return op === "delete"
        ? { op, urn, oldState: state }
        : { op, urn, oldState: { ...state, inputs: before }, newState: { ...state, inputs: after } };
}

/** A preview of a stack with these clusters. As in Pulumi's output, unchanged resources appear only in the plan. */
function previewOf(
    clusters: readonly Cluster[],
    steps: readonly Step[],
    diagnostics: readonly Diagnostic[] = [],
): Preview {
    const unchanged = clusters.flatMap(({ component, cluster, node }) => [component, cluster, node("worker-1")]);
    const resourcePlans = Object.fromEntries(unchanged.map(({ urn, parent }) => [urn, { goal: { parent } }]));
    return { steps, diagnostics, plan: { resourcePlans } };
}

type Cluster = ReturnType<typeof clusterOf>;

const prod = clusterOf("prod");
const eu = clusterOf("prod-eu", "europe", resource("my:index:Site", "site"));
const restart = { effect: { nodes: ["worker-1"], text: "the kubelet restarts", cause: "kubelet" } };
const server = (name: string, parent?: Resource) => resource("hcloud:index/server:Server", name, parent);
const maxPods = ({ node }: Cluster) => step("update", node("worker-pool"), {}, { kubelet: { maxPods: 50 } });
const settle = (node: Resource) =>
    step("update", resource("command:remote:Command", `${node.urn.split("::")[3] ?? ""}-settle`, node));

const cases: readonly { title: string; preview: Preview; only?: string; expected: readonly string[] }[] = [
    {
        title: "counts a machine once, and names it without the component's prefix",
        preview: previewOf([prod], [maxPods(prod), settle(prod.node("worker-1"))], [prod.log(restart)]),
        expected: [
            "dev: changes 1 machine",
            "1. worker-1: the kubelet restarts (kubelet)",
            "kubelet of worker-1",
            "+maxPods: 50",
        ],
    },
    {
        title: "recognizes addons and kinds of machines behind the prefix",
        preview: previewOf(
            [prod],
            [
                step("create", prod.node("worker-2")),
                step("delete", prod.node("control-plane-3")),
                step(
                    "update",
                    resource("kubeadm:index:Addon", "prod-network-policies", prod.cluster),
                    { manifest: "a" },
                    { manifest: "" },
                ),
            ],
        ),
        expected: [
            "dev: changes 2 machines, and part of the update cannot be undone",
            "1. worker-2: joins the cluster",
            "2. the cluster: network-policies is removed",
            "NetworkPolicies are not enforced",
            "3. control-plane-3: ",
            "the Kubernetes API may stop responding",
            "data lost: any etcd snapshots",
        ],
    },
    {
        title: "keeps apart the machines, effects, advice and documents of two clusters",
        preview: previewOf(
            [prod, eu],
            [maxPods(eu), settle(eu.node("worker-1")), maxPods(prod)],
            [eu.log({ advice: "back up first" }), prod.log(restart)],
        ),
        expected: [
            "dev: changes 1 machine of prod and 1 machine of prod-eu",
            "advice: [prod-eu] back up first",
            "1. [prod] worker-1: the kubelet restarts (kubelet)",
            "2. [prod-eu] worker-1: its configuration is reconciled",
            "[prod] kubelet of worker-1",
            "+maxPods: 50",
            "[prod-eu] kubelet of worker-1",
            "+maxPods: 50",
        ],
    },
    {
        title: "assigns a machine by its parent, even if its name begins like another cluster's",
        preview: previewOf([prod, eu], [step("create", prod.node("eu-gpu-1"))]),
        expected: ["dev: changes 1 machine of prod", "1. [prod] eu-gpu-1: joins the cluster"],
    },
    {
        title: "falls back to the longest prefix if a parent is unknown",
        preview: previewOf([prod, eu], [step("create", { ...eu.node("worker-2"), parent: `${eu.cluster.urn}-old` })]),
        expected: ["dev: changes 1 machine of prod-eu", "1. [prod-eu] worker-2: joins the cluster"],
    },
    {
        title: "shows no diff against a value that Pulumi does not know yet",
        preview: previewOf(
            [prod],
            [
                step(
                    "update",
                    prod.node("control-plane-1"),
                    { nodeConfiguration: { a: 1 } },
                    { nodeConfiguration: "04da6b54-80e4-46f7-96ec-b56ff0331ba9" },
                ),
            ],
        ),
        expected: [
            "dev: changes 1 machine",
            "NodeConfiguration of control-plane-1",
            "(the new content is known only during the update)",
        ],
    },
    {
        title: "says that a whole cluster is deleted",
        preview: previewOf(
            [prod],
            [eu.node("worker-1"), eu.cluster, eu.component].map((each) => step("delete", each)),
        ),
        expected: [
            "dev: changes 1 machine of prod-eu, and part of the update cannot be undone",
            "1. [prod-eu] the cluster: is deleted CANNOT BE UNDONE",
            "data lost: everything in etcd",
            "2. [prod-eu] worker-1: ",
            "its pods move",
            "data lost: local PersistentVolumes",
        ],
    },
    {
        title: "lists the user's resources once each, and does not count them as machines",
        preview: previewOf(
            [prod],
            [
                ...["create-replacement", "replace", "delete-replaced"].map((op) => step(op, server("a"))),
                step("delete-replaced", server("left-over")),
                step("update", resource("aws:ec2/instance:Instance", "b")),
                step("create", server("child", prod.component)),
                step("import", server("c")),
                step("read", server("unchanged")),
                step("create", resource("my:index:Site", "site")),
                step("create", resource("pulumi:providers:hcloud", "default_1_2_3")),
                step("create", resource("random:index/randomId:RandomId", "prod-data", prod.component)),
            ],
        ),
        expected: [
            "dev: changes 5 other resources, and part of the update cannot be undone",
            "1. Server child: is created",
            "2. Instance b: is changed",
            "3. Server a: is replaced",
            "4. Server left-over: is deleted CANNOT BE UNDONE",
            "5. Server c: planned Pulumi operation: import",
        ],
    },
    ...["prod-eu", "europe"].map((only) => ({
        title: `is limited to the cluster ${only}, and warns of what it omits`,
        only,
        preview: previewOf(
            [prod, eu],
            [step("create", eu.node("worker-2")), maxPods(prod), step("replace", server("a"))],
            [prod.log(restart), prod.log({ advice: "back up first" })],
        ),
        expected: [
            "dev, cluster prod-eu: changes 1 machine of prod-eu",
            "advice: the update also changes cluster prod and resources outside the clusters; rerun without --cluster",
            "1. [prod-eu] worker-2: joins the cluster",
        ],
    })),
    {
        title: "says that nothing changes in the selected cluster",
        only: "prod",
        preview: previewOf([prod, eu], []),
        expected: ["dev, cluster prod: nothing changes"],
    },
    {
        title: "shows an error even if the preview stopped before the selected cluster",
        only: "prod",
        preview: { steps: [], diagnostics: [{ severity: "error", message: "error: no credentials" }] },
        expected: ["dev: refused, nothing happens", "no credentials"],
    },
    {
        title: "names the cluster that violates a policy",
        preview: {
            ...previewOf([prod, eu], []),
            violations: [
                {
                    policyName: "encrypted",
                    message: "Title\nno key",
                    enforcementLevel: "mandatory",
                    resourceUrn: eu.cluster.urn,
                },
            ],
        },
        only: "prod",
        expected: ["dev, cluster prod: refused, nothing happens", "[prod-eu] encrypted: no key"],
    },
];

describe("the review of a stack with KubeadmCluster components", () => {
    for (const { title, preview, only, expected } of cases) {
        it(title, () => {
            const lines = text(reviewOf("dev", preview, only))
                .split("\n")
                .filter((line) => line !== "");

            // The summary is compared in full, the other lines by their beginning.
            const beginnings = lines.map((line, index) =>
                index === 0 ? line : line.trim().slice(0, expected[index]?.length),
            );
            assert.deepEqual(beginnings, expected);
        });
    }

    it("refuses an unknown cluster", () => {
        assert.throws(() => reviewOf("dev", previewOf([prod, eu], []), "test"), {
            message: "stack dev has no cluster test; its clusters: prod, prod-eu",
        });
    });

    it("differs from a saved review if the same change moves to the other cluster", () => {
        const adding = ({ node }: Cluster) =>
            reviewOf("dev", previewOf([prod, eu], [step("create", node("worker-2"))]));

        assert.deepEqual(differences(adding(prod), adding(eu)), [
            "- [prod] worker-2: joins the cluster",
            "+ [prod-eu] worker-2: joins the cluster",
        ]);
    });

    it("has a separate comment for each cluster", () => {
        const markers = [undefined, "prod", "prod-eu"].map(
            (only) => markdown(reviewOf("dev", previewOf([prod, eu], []), only)).split("\n")[0],
        );

        assert.equal(new Set(markers).size, 3);
    });

    it("accepts a diagnostic without a message", () => {
        const preview = readPreview(JSON.stringify({ diagnostics: [{ severity: "info" }] }, undefined, 4));

        assert.equal(text(reviewOf("dev", preview)), "dev: nothing changes\n");
    });
});

describe("the review of a stack without components", () => {
    const cluster = resource("kubeadm:index:Cluster", "dev");
    const steps = [
        step("create", resource("kubeadm:index:Node", "dev-1", cluster)),
        step("create", resource("random:index/randomId:RandomId", "dev-data")),
    ];

    for (const only of [undefined, "dev"]) {
        it(`has no fields for clusters and strips no prefix, with the cluster ${only ?? "not given"}`, () => {
            assert.deepEqual(reviewOf("dev", { steps, diagnostics: [] }, only), {
                stack: "dev",
                refused: [],
                advice: [],
                happens: [{ nodes: ["dev-1"], what: "joins the cluster", why: "", noticed: "", isFinal: false }],
                documents: [],
                steps: ["create dev-1", "create dev-data"],
                checksums: {},
            });
        });
    }
});
