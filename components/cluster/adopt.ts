import * as pulumi from "@pulumi/pulumi";
import { backupValues } from "../etcd/backup";
import { downloadValues } from "../machine/downloads";
import { initRecord } from "../machine/initRecord";
import { nodeNameOf, resourceNameOf } from "../machine/machine";
import { RemoteScript } from "../machine/remoteScript";
import { Script } from "../machine/script";
import type { PhaseArgs } from "./clusterArgs";

const snapshot = new Script("components/cluster/first-snapshot.sh", "download.sh", "etcd-tools.sh", "backup.sh");
const adoptNodes = new Script("components/cluster/adopt-nodes.sh", "kubectl.sh");

/** Takes an etcd snapshot on each control plane of an existing cluster, before this stack takes the cluster over. */
export function firstSnapshots({ machines, context, parent }: PhaseArgs): RemoteScript[] {
    const shared = { ...downloadValues(context), ...backupValues({ ...context.etcdSnapshots, every: "never" }) };
    return machines
        .filter(({ role }) => role === "control-plane")
        .map(
            (machine) =>
                new RemoteScript(
                    `${resourceNameOf(machine)}-first-snapshot`,
                    {
                        connection: machine.connection,
                        script: snapshot,
                        values: { NODE: nodeNameOf(machine), ...shared },
                        httpProxy: context.httpProxy,
                        limitSeconds: 3600,
                        onUpdate: "nothing",
                    },
                    { parent },
                ),
        );
}

/**
 * Declares the resource that takes the place of `kubeadm init` when this stack takes over an existing cluster.
 * It annotates each Node with an ID of its machine, so that later updates can tell whether the machine was replaced.
 */
export function adoptionRecord({ name, machines, knownNodes, context, parent }: PhaseArgs): RemoteScript {
    const { admin, origin, adminKubeconfig } = context;
    const nodes = machines.filter((machine) => knownNodes.includes(machine.name));
    const values = {
        NODE: "the cluster",
        NAMES: pulumi.all(nodes.map(nodeNameOf)),
        IDENTITIES: pulumi.all(nodes.map(({ identity }) => identity)),
        KUBECONFIG_TEXT: adminKubeconfig,
    };
    const step = { script: adoptNodes, values, limitSeconds: 1500 };
    return initRecord(
        `${name}-init`,
        { what: "the cluster", machine: admin, admin, after: [], origin, ...step },
        { parent },
    );
}
