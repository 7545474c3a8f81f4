import { knownHostLine, sshDestination } from "../../base/sshLogin";
import type { ClusterAccess, MachineAccess } from "../../components/cluster/access";
import type { Cluster, ClusterMachine, ClusterOutputs, Connections, Login } from "./cluster";
import { parseSshCommands } from "./sshCommands";

const accessVersion: ClusterAccess["version"] = 1;

/** Thrown if the stack's outputs are incomplete, because its first `pulumi up` has not finished. */
export class IncompleteClusterError extends Error {
    constructor(missing: string) {
        super(`the stack's outputs have no ${missing}; run npm start to finish setting up the cluster`);
    }
}

/** Builds a Cluster from the Pulumi outputs of a stack or KubeadmCluster. Throws if required outputs are missing. */
export function parseCluster(outputs: ClusterOutputs, component?: string): Cluster {
    const { access, facts, nodes = [], etcdSnapshotsKey: snapshotsKey } = outputs;
    if (typeof facts?.clusterName !== "string") {
        throw new IncompleteClusterError("clusterName");
    }
    if (!access && component !== undefined) {
        throw new Error(
            `KubeadmCluster ${component} was last updated by an older pulumi-kubeadm that did not save the "access" output; run pulumi up once, without --target, to add it`,
        );
    }
    return {
        ...(access ? fromAccess(access) : fromOlderOutputs(outputs)),
        endpoint: outputs.controlPlaneEndpoint ?? facts.controlPlaneEndpoint,
        component,
        facts,
        nodes,
        snapshotsKey,
    };
}

function fromAccess(access: ClusterAccess): Connections {
    const version: number = access.version;
    if (version !== accessVersion) {
        throw new Error(
            `the "access" output has version ${version}, but this CLI reads version ${accessVersion}; use the release of pulumi-kubeadm that last updated the stack`,
        );
    }
    const { kubeconfig, loginKey, adminKey, bucket, mirror, prefix } = access;
    const jumpHost = access.jumpHost && ({ ...access.jumpHost, key: "loginKey" } as const);
    const machines = access.machines.map((machine): ClusterMachine => {
        const bastion = jumpHost ?? access.machines.find(({ name }) => name === machine.bastion);
        return {
            name: machine.name,
            role: machine.role,
            ...loginOf(machine, loginKey),
            ...(bastion && { bastion: loginOf(bastion, loginKey) }),
        };
    });
    const knownHosts = [access.machines, jumpHost ?? []]
        .flat()
        .map((hop) => `${knownHostLine(hop)}\n`)
        .join("");
    return { kubeconfig, machines, loginKey, adminKey, knownHosts, bucket, mirror, prefix };
}

function loginOf({ user, host, port, key }: Omit<MachineAccess, "name" | "role">, loginKey: string): Login {
    const loginFile = loginKey === "" ? undefined : "login-key";
    return {
        destination: sshDestination({ user, host, port }),
        keyFile: key === "adminKey" ? "admin-key" : loginFile,
    };
}

/** Reads the connection details of a stack deployed by an older pulumi-kubeadm, which wrote no `access` output. */
function fromOlderOutputs(outputs: ClusterOutputs): Connections {
    const { kubeconfig, loginKey, adminKey, knownHosts, sshCommands = {}, nodes = [] } = outputs;
    if (typeof kubeconfig !== "string") {
        throw new IncompleteClusterError("kubeconfig");
    }
    return {
        kubeconfig,
        machines: parseSshCommands(sshCommands, nodes),
        loginKey,
        adminKey,
        knownHosts,
        bucket: outputs.etcdSnapshotsBucket,
        mirror: undefined,
        prefix: "",
    };
}
