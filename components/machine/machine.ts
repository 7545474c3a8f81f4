import * as pulumi from "@pulumi/pulumi";
import type { types } from "@pulumi/command";
import { knownHostLine, sshDestination, sshPort } from "../../base/sshLogin";

/** What a machine is used for. Only control planes and workers become Kubernetes nodes. */
export type Role = "control-plane" | "worker" | "etcd" | "load-balancer" | "bastion";

/** SSH connection settings. The ed25519 host keys of the machine and of its bastion (if any) are pinned. */
export type Connection = types.input.remote.ConnectionArgs & {
    readonly hostKey: pulumi.Input<string>;
    readonly proxy?: types.input.remote.ProxyConnectionArgs & { readonly hostKey: pulumi.Input<string> };
};

/** One SSH hop: the machine itself or its bastion. */
type SshHop = Pick<Connection, "user" | "host" | "port" | "hostKey">;

export { sshPort };

/** A machine that is reachable over SSH. It becomes a node when its kubelet joins the cluster. */
export interface Machine {
    /** The machine's name in the configuration, such as worker-3. It is always known, even during a preview. */
    readonly name: string;
    /** Prefix of the machine's resource names, for stacks with several clusters. @default "" */
    readonly prefix?: string;
    /**
     * The machine's Node name or etcd member name; defaults to `name`. It is set by the user, or generated on platforms
     * (such as AWS) where each replacement machine needs a unique name.
     */
    readonly nodeName?: pulumi.Output<string>;
    /** Whether a replacement machine joins the cluster before the old machine is removed, as with `maxSurge`. */
    readonly surges?: boolean;
    /** Whether the machine is reset and kept when it leaves the cluster. Otherwise it is deleted. */
    readonly isCleared?: boolean;
    readonly role: Role;
    /** The name of the machine's node pool. Machines that are not nodes use a name such as "etcd" or "bastion". */
    readonly pool: string;
    readonly connection: Connection;
    /** IP address on the cluster's network. */
    readonly address: pulumi.Output<string>;
    /** The node's IPv6 address. Set only in a dual-stack cluster. */
    readonly ipv6Address?: pulumi.Input<string> | undefined;
    /** An ID that changes when the machine is replaced. */
    readonly identity: pulumi.Output<string>;
    /** The resource that creates the machine, or that reserves an existing machine for this cluster. */
    readonly resource: pulumi.Resource;
    /** Kubelet flags that the machine's infrastructure (such as AWS) requires, without the leading dashes. */
    readonly kubeletArgs?: pulumi.Input<Readonly<Record<string, string>>>;
}

/** The name of a machine in Kubernetes and etcd. */
export function nodeNameOf({ name, nodeName }: Pick<Machine, "name" | "nodeName">): pulumi.Output<string> {
    return nodeName ?? pulumi.output(name);
}

/** The common prefix of a machine's resource names. */
export function resourceNameOf({ name, prefix = "" }: Pick<Machine, "name" | "prefix">): string {
    return `${prefix}${name}`;
}

/** The content of a known_hosts file, with one line per machine and jump host. */
export function knownHosts(machines: readonly Pick<Machine, "connection">[]): pulumi.Output<string> {
    const connections = machines.map(({ connection }) => connection);
    const hops = [...connections, ...new Set(connections.flatMap(({ proxy }) => proxy ?? []))];
    return pulumi.all(hops.map(knownHost)).apply((lines) => [...new Set(lines)].map((line) => `${line}\n`).join(""));
}

/** `knownHostLine` for Pulumi inputs. */
export function knownHost({ host, port, hostKey }: SshHop): pulumi.Output<string> {
    return pulumi
        .all([host, port ?? sshPort, hostKey])
        .apply(([name, number, key]) => knownHostLine({ host: name, port: number, hostKey: key }));
}

/** `sshDestination` for Pulumi inputs. */
export function loginOf({ user, host, port }: Pick<SshHop, "user" | "host" | "port">): pulumi.Output<string> {
    return pulumi
        .all([user ?? "root", host, port ?? sshPort])
        .apply(([name, machine, number]) => sshDestination({ user: name, host: machine, port: number }));
}
