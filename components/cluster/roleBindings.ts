import type { NamedKubeconfig } from "../../config/values/kubeconfigs";
import type { AdminClient } from "../addons/releases/adminClient";
import { ClusterApi } from "../addons/releases/clusterApi";
import type { KubernetesObject } from "../addons/releases/objects";

/** The permissions of one entry of the `kubeconfigs` setting. `user` is the user name in its client certificate. */
export interface Grant extends Omit<NamedKubeconfig, "days"> {
    readonly name: string;
    readonly user: string;
}

const label = "pulumi-kubeadm/kubeconfig";
const apiGroup = "rbac.authorization.k8s.io";

/** Applies the role bindings for `grants`. Deletes the bindings of earlier grants that are no longer listed. */
export async function reconcileBindings(grants: readonly Grant[], client: AdminClient): Promise<void> {
    const api = new ClusterApi(client);
    await api.discover();
    const wanted = grants.flatMap(bindingsOf);
    const kept = new Set(wanted.map(identityOf));
    const kinds = `rolebindings.${apiGroup},clusterrolebindings.${apiGroup}`;
    const live = await api.list(kinds, "--all-namespaces", "--selector", label);
    // Revoke first, so that a grant that fails cannot delay a revocation.
    await api.delete(live.filter((binding) => !kept.has(identityOf(binding))));
    await ensureNamespaces(grants, client);
    await api.apply(wanted, true);
    await warnOfMissingRoles(grants, api);
}

function bindingsOf({ name, user, role, namespaces }: Grant): KubernetesObject[] {
    return (namespaces ?? [undefined]).map((namespace) => ({
        apiVersion: `${apiGroup}/v1`,
        kind: namespace === undefined ? "ClusterRoleBinding" : "RoleBinding",
        // The name includes the role, because `roleRef` is immutable.
        metadata: { name: `${user}:${role}`, namespace, labels: { [label]: name } },
        roleRef: { apiGroup, kind: "ClusterRole", name: role },
        subjects: [{ apiGroup, kind: "User", name: user }],
    }));
}

function identityOf({ metadata: { namespace = "", name } }: KubernetesObject): string {
    return `${namespace}/${name}`;
}

async function ensureNamespaces(grants: readonly Grant[], client: AdminClient): Promise<void> {
    const names = [...new Set(grants.flatMap(({ namespaces = [] }) => namespaces))];
    if (names.length > 0) {
        // A separate field manager preserves the labels that addons set on these Namespaces. With the addons' field
        // manager, server-side apply would remove those labels, because the manifests below omit them.
        await client.kubectl(
            ["apply", "--server-side", "--field-manager", "pulumi-kubeadm-kubeconfigs", "--validate=false"],
            names.map((name) => ({ apiVersion: "v1", kind: "Namespace", metadata: { name } })),
        );
    }
}

/**
 * Warns if a kubeconfig's ClusterRole does not exist. This is not an error, because an addon may create the role later
 * in the same update.
 */
async function warnOfMissingRoles(grants: readonly Grant[], api: ClusterApi): Promise<void> {
    const names = [...new Set(grants.map(({ role }) => role))];
    const found = names.length === 0 ? [] : await api.list(`clusterroles.${apiGroup}`, ...names, "--ignore-not-found");
    for (const { name, role } of grants) {
        if (!found.some(({ metadata }) => metadata.name === role)) {
            api.client.warn(`the kubeconfig ${name} has no permissions until the ClusterRole ${role} exists`);
        }
    }
}
