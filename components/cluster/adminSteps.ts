import type * as pulumi from "@pulumi/pulumi";
import { versionIn } from "../../base/overrides";
import type { Pool } from "../../config/pools";
import { clientValues } from "../etcd/steps";
import type { NodeContext } from "../node/context";
import type { Machine } from "../machine/machine";
import { type ScriptStep, scriptStep } from "../machine/peerScript";
import { Script } from "../machine/script";
import { partsOf } from "../../base/software";

export const installKubectl = new Script("components/cluster/install-kubectl.sh", "download.sh", "first-boot.sh");
const declare = new Script("components/cluster/declare.sh", "kubectl.sh");
const gate = new Script("components/cluster/gate.sh", "kubectl.sh", "etcdctl.sh", "etcd-members.sh");
const gateOfExternalEtcd = new Script(
    "components/cluster/gate.sh",
    "kubectl.sh",
    "etcd-client.sh",
    "etcd-admin.sh",
    "etcd-members.sh",
);

interface DeclaredNodes {
    readonly pools: readonly Pool[];
    readonly machines: readonly Machine[];
    /** The custom Kubernetes node names, such as `{ "worker-1": "db-a" }` to give worker-1 the name db-a. */
    readonly names: Readonly<Record<string, string>>;
}

/**
 * Writes the desired size of each node pool to a ConfigMap. The script that removes a node reads these sizes to check
 * that enough nodes remain.
 */
export function declareSize(
    name: string,
    { pools, machines, names }: DeclaredNodes,
    { admin, adminKubeconfig, origin, clusterConfiguration }: NodeContext,
    opts: pulumi.CustomResourceOptions,
): ScriptStep {
    const { dnsDomain, podSubnet, serviceSubnet } = clusterConfiguration;
    return scriptStep(
        name,
        {
            connection: admin.connection,
            identity: origin,
            script: declare,
            values: {
                NODE: "the cluster",
                POOLS: pools.map(
                    ({ name: pool, nodes, maxUnavailable }) => `${pool} ${nodes.length} ${maxUnavailable}`,
                ),
                PLACES: machines.map(({ name: place }) => place),
                NAMES: Object.entries(names).map(([place, node]) => `${node}=${place}`),
                NETWORKING: Object.entries({ dnsDomain, podSubnet, serviceSubnet }).map((field) => field.join(": ")),
                KUBECONFIG_TEXT: adminKubeconfig,
            },
            limitSeconds: 600,
            onUpdate: "run",
        },
        opts,
    );
}

/** Checks the preconditions of an upgrade before any node is upgraded. Runs when a version changes. */
export function upgradeGate(
    name: string,
    { admin, adminKubeconfig, clusterConfiguration: { kubernetesVersion }, pki, etcdEndpoints, software }: NodeContext,
    opts: pulumi.CustomResourceOptions,
): ScriptStep {
    return scriptStep(
        name,
        {
            connection: admin.connection,
            script: etcdEndpoints === undefined ? gate : gateOfExternalEtcd,
            values: {
                NODE: "the cluster",
                KUBERNETES_VERSION: kubernetesVersion,
                CONTAINERD_VERSION: versionIn(software, "containerd") ?? "",
                ETCD_MINIMUM: partsOf(kubernetesVersion).etcdMinimum,
                KUBECONFIG_TEXT: adminKubeconfig,
                ...(etcdEndpoints === undefined ? {} : clientValues(pki, etcdEndpoints)),
            },
            limitSeconds: 900,
            onCreate: "nothing",
            onUpdate: "run",
        },
        opts,
    );
}
