import assert from "node:assert/strict";
import { parse } from "yaml";
import { corednsPatch } from "../../../components/addons/coredns";
import { corefile } from "../../../components/addons/corefile";
import { nodeDnsPatch } from "../../../components/addons/nodeDns";

type Probe = Readonly<Record<"periodSeconds" | "timeoutSeconds" | "failureThreshold", number>>;

interface Patch {
    readonly spec: {
        readonly template: {
            readonly spec: {
                readonly containers: readonly { readonly name: string; readonly readinessProbe: Probe }[];
                readonly tolerations: readonly Readonly<Record<string, unknown>>[];
                readonly topologySpreadConstraints?: readonly Readonly<Record<string, unknown>>[];
            };
        };
    };
}

describe("corednsPatch", () => {
    it("requires a separate node for each pod, so that the second pod waits for one", () => {
        assert.deepEqual(podSpec({}).topologySpreadConstraints, [
            {
                topologyKey: "kubernetes.io/hostname",
                maxSkew: 1,
                minDomains: 2,
                whenUnsatisfiable: "DoNotSchedule",
                nodeTaintsPolicy: "Honor",
                labelSelector: { matchLabels: { "k8s-app": "kube-dns" } },
                matchLabelKeys: ["pod-template-hash"],
            },
        ]);
    });

    it("evicts pods from a failed node quickly, and tolerates control planes as kubeadm does", () => {
        const dead = { operator: "Exists", effect: "NoExecute", tolerationSeconds: 10 };

        assert.deepEqual(podSpec({}).tolerations, [
            { key: "CriticalAddonsOnly", operator: "Exists" },
            { key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" },
            { key: "node.kubernetes.io/not-ready", ...dead },
            { key: "node.kubernetes.io/unreachable", ...dead },
        ]);
    });

    for (const [workload, spec] of [
        ["Deployment", podSpec({})],
        ["DaemonSet", (parse(nodeDnsPatch()) as Patch).spec.template.spec],
    ] as const) {
        it(`marks a stopping pod of the ${workload} unready 3 s before it exits, and a slow one only after 30 s`, () => {
            const lameduck = Number(/lameduck (\d+)s/.exec(corefile({ dnsDomain: "cluster.local" }))?.[1]);
            const probe = spec.containers.find(({ name }) => name === "coredns")?.readinessProbe;

            assert.ok(probe);
            assert.ok(probe.periodSeconds * probe.failureThreshold <= lameduck - 3);
            assert.ok(probe.timeoutSeconds * probe.failureThreshold >= 30);
        });
    }

    it("is applied before the user's own patches", () => {
        const users = ["corednsdeployment.yaml", "corednsdeployment+json.yaml", "corednsdeployment0+merge.json"];
        const [own = ""] = Object.keys(corednsPatch({}, false));

        assert.equal([...users, own].sort()[0], own);
    });

    it("omits the spread constraint if the user defines their own", () => {
        const constraint = "{ topologyKey: zone, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway }";
        const content = `spec: { template: { spec: { topologySpreadConstraints: [${constraint}] } } }`;

        assert.equal(podSpec({ "corednsdeployment.yaml": content }).topologySpreadConstraints, undefined);
        assert.equal(podSpec({ "corednsdeployment.yaml": content }).tolerations.length, 4);
        assert.notEqual(podSpec({ "kube-scheduler.yaml": content }).topologySpreadConstraints, undefined);
        assert.notEqual(
            podSpec({ "corednsdeployment.yaml": "spec: { replicas: 3 }" }).topologySpreadConstraints,
            undefined,
        );
    });

    it("lets both pods run on the node of a single-node cluster", () => {
        assert.equal(podSpec({}, true).topologySpreadConstraints, undefined);
        assert.equal(podSpec({}, true).tolerations.length, 4);
    });

    function podSpec(patches: Readonly<Record<string, string>>, hasOneNode = false) {
        const [content = ""] = Object.values(corednsPatch(patches, hasOneNode));
        return (parse(content) as Patch).spec.template.spec;
    }
});
