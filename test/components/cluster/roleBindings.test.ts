import assert from "node:assert/strict";
import type { AdminClient } from "../../../components/addons/releases/adminClient";
import { type Grant, reconcileBindings } from "../../../components/cluster/roleBindings";

describe("the bindings of named kubeconfigs", () => {
    const grant = { name: "a", user: "u1", role: "view", namespaces: ["shop"] };
    const [deletion, namespace] = ["delete RoleBinding shop/u1:view", "apply Namespace /shop"];

    for (const [title, grants, expected] of [
        ["stay if nothing changes", [grant], [namespace, "apply RoleBinding shop/u1:view"]],
        ["are deleted without their namespace", [], [deletion]],
        [
            "are replaced for a new user",
            [{ ...grant, user: "u2" }],
            [deletion, namespace, "apply RoleBinding shop/u2:view"],
        ],
        [
            "are cluster-wide without namespaces, and may name a missing role",
            [{ name: "a", user: "u1", role: "own" }],
            [
                deletion,
                "apply ClusterRoleBinding /u1:own",
                "the kubeconfig a has no permissions until the ClusterRole own exists",
            ],
        ],
    ] as const) {
        it(title, async () => {
            assert.deepEqual(await actionsFor(grants), expected);
        });
    }
});

/** The writes and warnings in a cluster where the user u1 has the role view in the namespace shop. */
async function actionsFor(grants: readonly Grant[]): Promise<string[]> {
    const actions: string[] = [];
    const binding = { kind: "RoleBinding", metadata: { name: "u1:view", namespace: "shop" } };
    const client: Pick<AdminClient, "kubectl" | "warn"> = {
        warn: (line) => void actions.push(line),
        kubectl([verb = "", ...args], objects = []) {
            actions.push(
                ...objects.map(
                    ({ kind, metadata: { namespace = "", name } }) => `${verb} ${kind} ${namespace}/${name}`,
                ),
            );
            const items = [args.includes("--selector") ? binding : { metadata: { name: "view" } }];
            return Promise.resolve(
                verb === "api-resources"
                    ? "configmaps cm v1 true ConfigMap\ndeployments deploy apps/v1 true Deployment\n"
                    : JSON.stringify({ kind: "List", items }),
            );
        },
    };
    await reconcileBindings(grants, client as AdminClient);
    return actions;
}
