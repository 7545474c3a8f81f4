import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import type { ClusterConfig } from "../../config/clusterConfig";
import { bucketAccessOf, type BucketAccess } from "../etcd/s3/bucket";
import { type Connection, type Machine, type Role, sshPort } from "../machine/machine";
import { machinesOf, type Platform } from "../platforms/platform";

/** The SSH login of one machine. */
export interface MachineAccess {
    readonly name: string;
    readonly role: Role;
    readonly host: string;
    readonly port: number;
    readonly user: string;
    readonly hostKey: string;
    /** Which private SSH key to log in with: `ClusterAccess.loginKey` or `ClusterAccess.adminKey`. */
    readonly key: "loginKey" | "adminKey";
    /** The name of the machine that SSH connects through, if any. */
    readonly bastion?: string;
}

/** The secret stack output `access`. Commands such as `npm run status` use it to connect to the cluster. */
export interface ClusterAccess {
    /** The format version. Increase it with any change that an older pulumi-kubeadm CLI would misread. */
    readonly version: 1;
    /** The prefix of the machines' resource names; empty unless the cluster is a KubeadmCluster component. */
    readonly prefix: string;
    readonly kubeconfig: string;
    readonly machines: readonly MachineAccess[];
    /** The user's own jump host for all machines. It accepts `loginKey`. */
    readonly jumpHost?: Pick<MachineAccess, "host" | "port" | "user" | "hostKey">;
    readonly loginKey: string;
    /** The private SSH key for logging in to the machine that runs kubectl, if it differs from `loginKey`. */
    readonly adminKey?: string;
    /** The S3 location of the etcd snapshots and how to access it; omitted if they are not uploaded. */
    readonly bucket?: BucketAccess & { readonly to: string };
    readonly mirror?: string;
}

export interface AccessArgs {
    readonly config: ClusterConfig;
    readonly platform: Platform;
    readonly kubeconfig: pulumi.Output<string>;
    readonly prefix: string;
    /**
     * Whether `pulumi up` covered all of the cluster's resources; false if `--target` or `--exclude` skipped some.
     * Resolves after the last resource is updated.
     */
    readonly isWhole: pulumi.Output<boolean>;
    /** The previous value of the stack output `access`. */
    readonly last: ClusterAccess | undefined;
}

/**
 * Builds the stack output `access`. It resolves only after the last resource is updated, so a failed `pulumi up` does
 * not overwrite the previous value.
 */
export function clusterAccess(args: AccessArgs): pulumi.Output<ClusterAccess | undefined> {
    const { config, platform, kubeconfig, prefix, isWhole, last } = args;
    const { jumpHost, loginKey, adminKey } = platform;
    const { to } = config.etcdSnapshots;
    const current = pulumi.output({
        version: 1 as const,
        prefix,
        kubeconfig,
        machines: machinesOf(platform).map((each) => machineAccess(each, platform)),
        ...(jumpHost === undefined ? {} : { jumpHost: hopOf(jumpHost) }),
        loginKey,
        ...(adminKey === undefined ? {} : { adminKey }),
        ...(to === undefined ? {} : { bucket: { ...bucketAccessOf(config), to } }),
        ...(config.mirror === undefined ? {} : { mirror: config.mirror }),
    });
    const partial = async () => last && afterPartialUpdate(last, (await resolveOutputs(current)) as ClusterAccess);
    return pulumi.secret(
        isWhole.apply((whole): pulumi.Input<ClusterAccess | undefined> => (whole ? current : partial())),
    );
}

function machineAccess(machine: Machine, { admin, adminKey, jumpHost }: Platform) {
    const { name, role, connection } = machine;
    const bastion = connection.proxy === undefined || jumpHost !== undefined ? undefined : admin;
    return {
        name,
        role,
        ...hopOf(connection),
        key: machine === admin && adminKey !== undefined ? ("adminKey" as const) : ("loginKey" as const),
        ...(bastion === undefined ? {} : { bastion: bastion.name }),
    };
}

function hopOf({ host, port = sshPort, user = "root", hostKey }: Connection) {
    return { host, port, user, hostKey };
}

/** Merges the previous stack output `access` with its new value, after an update with `--target` or `--exclude`. */
export function afterPartialUpdate(last: ClusterAccess, current: ClusterAccess): ClusterAccess {
    const isKnown = (value: unknown): boolean => value !== undefined && !pulumi.containsUnknowns(value);
    const latest = (field: "kubeconfig" | "loginKey"): string => (isKnown(current[field]) ? current : last)[field];
    // Keep the previous list of machines, because the update may have skipped creating or deleting some.
    const machines = last.machines.map((before) => {
        // The update may have replaced the machine. Use its new entry, unless the login key or bastion differs.
        const now = current.machines.find(({ name }) => name === before.name);
        const hasSameRoute = now?.key === before.key && now.bastion === before.bastion;
        return hasSameRoute && Object.values(now).every(isKnown) ? now : before;
    });
    return { ...last, kubeconfig: latest("kubeconfig"), loginKey: latest("loginKey"), machines };
}
