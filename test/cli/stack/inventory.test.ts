import assert from "node:assert/strict";
import type { ClusterOutputs } from "../../../cli/stack/cluster";
import { findClusterResources } from "../../../cli/stack/findCluster";
import { inventoryOf } from "../../../cli/stack/inventory";
import { stubOf } from "../../../cli/stack/ownedObjects";
import { parseCluster } from "../../../cli/stack/parseCluster";
import type { Stack } from "../../../cli/stack/stack";
import { awsAddons } from "../../../components/platforms/aws/addons";
import { exportedComponent, exportedState, outputsWithAccess } from "../../support/clusterStack";
import { mockCluster } from "../../support/mockCluster";
import { stubComputer } from "../../support/stubComputer";

const cluster = parseCluster(outputsWithAccess() as unknown as ClusterOutputs);

function addon(name: string, manifest: string, parent = "") {
    const resource = (type: string, own: string) => ({ type, urn: `urn:pulumi:prod::shop::${type}::${own}` });
    const component = { ...resource("kubeadm:index:Addon", name), parent, inputs: { manifest } };
    return [component, { ...resource("command:remote:Command", `${name}-apply`), parent: component.urn }];
}

describe("inventoryOf", () => {
    it("has what tells this copy of the state from others", () => {
        const type = "pulumi:index:Stash";
        const stashes = Object.entries({
            revision: { serial: 2, digest: "d" },
            claim: { claim: "3-bb", follows: ["2-aa"] },
        }).map(([name, input]) => {
            const urn = `urn:pulumi:prod::shop::${type}::${cluster.facts.clusterName}-state-${name}`;
            return { type, urn, inputs: { input } };
        });

        const { serial, digest, claims } = inventoryOf(cluster, stashes);

        assert.deepEqual([serial, digest, claims], [2, "d", ["2-aa", "3-bb"]]);
    });

    it("lists the objects that a release's step has printed, except Jobs", () => {
        const resource = (type: string, name: string) => ({ type, urn: `urn:pulumi:prod::shop::${type}::${name}` });
        const component = { ...resource("kubeadm:index:Addon", "addon-app"), inputs: { builtIn: true } };
        const stdout = JSON.stringify(
            ["Deployment", "Secret", "Job"].map((kind) => ({
                object: { apiVersion: "v1", kind, metadata: { name: "a" } },
                path: `/${kind}`,
            })),
        );
        const install = {
            ...resource("command:local:Command", "addon-app-install"),
            parent: component.urn,
            outputs: { stdout } as unknown as ClusterOutputs,
        };

        const objects = inventoryOf(cluster, [component, install]).objects.filter(
            ({ step }) => step === "addon-app-install",
        );

        assert.deepEqual(
            objects.map(({ path, allowsEdits }) => [path, allowsEdits]),
            [
                ["/Deployment", false],
                ["/Secret", true],
            ],
        );
    });

    it("finds the steps, labels and taints among the program's resources", async () => {
        const engine = await mockCluster({
            nodes: { "worker-1": { labels: { disk: "ssd" }, taints: ["a=b:NoSchedule"] } },
        });

        const { objects, nodes, urnOf } = inventoryOf(cluster, await engine.resources());

        assert.deepEqual(
            [...new Set(objects.map(({ step }) => step))],
            [
                "control-plane-1-settle",
                "declare",
                "dns",
                "flannel-apply",
                "metrics-server-start",
                "metrics-server-serve",
                "network-policies-apply",
            ],
        );
        assert.deepEqual(nodes.get("worker-1"), { labels: { disk: "ssd" }, taints: ["a=b:NoSchedule"] });
        for (const step of ["worker-1-prepare", "control-plane-1-membership", "load-balancer-haproxy"]) {
            assert.ok(urnOf(step), step);
        }
    });

    it("leaves out a removed addon", () => {
        assert.deepEqual(inventoryOf(cluster, addon("network-policies", "")).objects, []);
    });

    it("has the API paths of the AWS addons", () => {
        const { addons } = awsAddons(["cloud-controller", "ebs-csi"], {
            clusterName: "dev",
            kubernetesVersion: "1.37.1",
            region: "eu-west-1",
            controlPlanes: 3,
            controlPlaneTaints: [],
        });

        const { objects } = inventoryOf(
            cluster,
            Object.entries(addons).flatMap(([name, text]) => addon(name, text)),
        );

        const collections = objects.map(({ path }) => path.replace(/^.*?\/v1\/|\/[^/]+$/g, ""));
        assert.deepEqual([...new Set(collections)].sort(), [
            "clusterrolebindings",
            "clusterroles",
            "csidrivers",
            ...["daemonsets", "deployments", "rolebindings", "roles", "serviceaccounts"].map(
                (name) => `namespaces/kube-system/${name}`,
            ),
            "storageclasses",
        ]);
    });

    describe("with two components in a stack", () => {
        const computer = stubComputer();
        const names = ["east", "east-2"];

        for (const name of names) {
            it(`has only the objects and steps of ${name}`, async () => {
                const state = names.flatMap((each) => {
                    const component = exportedComponent(each, outputsWithAccess(1, { prefix: `${each}-` }));
                    return [
                        component,
                        ...addon(`${each}-flannel`, JSON.stringify(stubOf("ConfigMap", each)), component.urn),
                    ];
                });
                computer.stub("pulumi", `cat <<'END'\n${exportedState(...state)}\nEND`);
                const stack = { qualifiedName: "prod", cluster: name, isProgram: false } as Stack;

                const found = await findClusterResources(stack);
                const { objects, urnOf } = inventoryOf(found.cluster, found.resources);

                assert.deepEqual(
                    objects.map(({ title, step }) => [title, urnOf(step)?.split("::").at(-1)]),
                    [[`ConfigMap kube-system/${name}`, `${name}-flannel-apply`]],
                );
            });
        }
    });
});
