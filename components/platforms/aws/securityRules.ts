import { apiServerPort, ingressNodePorts, ingressPorts } from "../../../base/ports";
import type { AwsIngressSpec } from "./ingressPlan";

/** The kinds of resource that have their own security group. */
export type Group =
    | "bastion"
    | "loadBalancer"
    | "publicLoadBalancer"
    | "ingress"
    | "publicIngress"
    | "controlPlane"
    | "worker"
    | "etcd";
/** The source or destination of a rule: a security group, the CIDRs that the user allows, or any address. */
export type Side = Group | "allowed" | "anybody";

/** Traffic that is allowed from a source to a destination. Replies are always allowed. */
export interface Rule {
    readonly from: Side;
    readonly to: Side;
    /** The source CIDRs of a rule with `from: "allowed"`. Defaults to the config key `awsAllowedCidrs`. */
    readonly cidrs?: readonly string[];
    readonly protocol: "tcp" | "udp" | "icmp" | "all";
    /** First and last port, or ICMP type and code. Not set for protocol "all". */
    readonly ports?: readonly [number, number];
    /** The rule's description in AWS. */
    readonly reason: string;
}

/** The settings that determine which rules are needed. */
export interface RuleArgs {
    readonly etcd: "stacked" | "external";
    readonly cni: "flannel" | "cilium" | "none";
    /** Whether the API has an internet-facing load balancer. */
    readonly isPublic: boolean;
    /** The security group id or CIDR of an existing bastion. Not set if the stack creates the bastion. */
    readonly bastion?: string;
    /** The settings of the ingress load balancer; undefined if ingress is disabled. */
    readonly ingress?: AwsIngressSpec | undefined;
}

const nodes = ["controlPlane", "worker"] as const;
const ssh: readonly [number, number] = [22, 22];
const api: readonly [number, number] = [apiServerPort, apiServerPort];
const etcdClients: readonly [number, number] = [2379, 2379];
const etcdAll: readonly [number, number] = [2379, 2380];
const kubelet: readonly [number, number] = [10250, 10250];
const vxlan: readonly [number, number] = [8472, 8472];
const echoRequest: readonly [number, number] = [8, 0];
const fragmentationNeeded: readonly [number, number] = [3, 4];

export function groupsOf({ etcd, isPublic, bastion, ingress }: RuleArgs): Group[] {
    return [
        ...(bastion === undefined ? (["bastion"] as const) : []),
        "loadBalancer",
        ...(isPublic ? (["publicLoadBalancer"] as const) : []),
        ...(ingress === undefined ? [] : [ingressGroup(ingress)]),
        ...nodes,
        ...(etcd === "external" ? (["etcd"] as const) : []),
    ];
}

/** The minimal set of security group rules that a cluster needs. */
export function rulesOf(args: RuleArgs): Rule[] {
    const groups = groupsOf(args);
    const all: readonly Rule[] = [
        {
            from: "allowed",
            to: "bastion",
            protocol: "tcp",
            ports: ssh,
            reason: "SSH comes in through the bastion alone",
        },
        ...(["controlPlane", "worker", "etcd"] as const).map((to): Rule => ({
            from: "bastion",
            to,
            protocol: "tcp",
            ports: ssh,
            reason: "steps of pulumi up, and people",
        })),
        { from: "bastion", to: "loadBalancer", protocol: "tcp", ports: api, reason: "kubectl of the admin steps" },
        ...nodes.map((from): Rule => ({
            from,
            to: "loadBalancer",
            protocol: "tcp",
            ports: api,
            reason: "joins, kubelets and kube-proxy",
        })),
        {
            from: "loadBalancer",
            to: "controlPlane",
            protocol: "tcp",
            ports: api,
            reason: "connections and health checks",
        },
        { from: "allowed", to: "publicLoadBalancer", protocol: "tcp", ports: api, reason: "kubectl of operators" },
        {
            from: "publicLoadBalancer",
            to: "controlPlane",
            protocol: "tcp",
            ports: api,
            reason: "connections and health checks",
        },
        ...nodes.map((from): Rule => ({
            from,
            to: "controlPlane",
            protocol: "tcp",
            ports: api,
            reason: "pods reach the Service kubernetes without the load balancer",
        })),
        ...etcdRules(args),
        ...(args.ingress === undefined ? [] : ingressRules(args.ingress, args.bastion)),
        ...nodes.flatMap((from) =>
            nodes.map((to): Rule => ({
                from,
                to,
                protocol: "tcp",
                ports: kubelet,
                reason: from === "controlPlane" ? "logs, exec and port-forward" : "metrics-server on a worker",
            })),
        ),
        ...(args.cni === "flannel" ? between("udp", vxlan, "pod network, VXLAN of flannel") : []),
        ...(args.cni === "cilium" ? ciliumRules() : []),
        ...between("icmp", fragmentationNeeded, "path MTU discovery"),
        ...(["bastion", ...nodes, "etcd"] as const).map((from): Rule => ({
            from,
            to: "anybody",
            protocol: "all",
            reason: from === "worker" ? "pods call whom they call" : "packages, software and images",
        })),
    ];
    // Drop the rules for security groups that this stack does not create. Keep the rules for traffic from the bastion
    // to the cluster, even if the user brings their own bastion.
    const mayCome = (from: Side, to: Side): boolean => exists(groups, from) || (from === "bastion" && to !== "anybody");
    return all.filter(({ from, to }) => mayCome(from, to) && exists(groups, to));
}

/** The security group of the ingress load balancer. */
export function ingressGroup({ isPublic }: AwsIngressSpec): Group {
    return isPublic ? "publicIngress" : "ingress";
}

function ingressRules(spec: AwsIngressSpec, bastion: string | undefined): Rule[] {
    const balancer = ingressGroup(spec);
    // The security groups that may connect to an internal load balancer. An internet-facing one gets no such rules:
    // machines connect to it from public IPs, which a source security group does not match.
    const insiders: readonly Group[] = spec.isPublic ? [] : ["bastion", ...nodes];
    // An internal load balancer already has a rule for the bastion. Skip the bastion's CIDR here, because AWS rejects
    // duplicate rules.
    const cidrs = spec.cidrs.filter((cidr) => spec.isPublic || cidr !== bastion);
    const tcp = (from: Side, to: Side, port: number, reason: string): Rule => ({
        from,
        to,
        protocol: "tcp",
        ports: [port, port],
        reason,
    });
    return [
        ...Object.values(ingressPorts).flatMap((port) => [
            { ...tcp("allowed", balancer, port, "clients of applications"), cidrs },
            ...insiders.map((from) => tcp(from, balancer, port, "pods and SSH tunnels to applications")),
        ]),
        ...Object.entries(ingressNodePorts).flatMap(([name, port]) =>
            spec.nodeGroups.map((to) => tcp(balancer, to, port, `${name} port of Traefik`)),
        ),
    ];
}

function ciliumRules(): Rule[] {
    return [
        ...between("udp", vxlan, "pod network, VXLAN of Cilium"),
        ...between("tcp", [4240, 4240], "health checks of Cilium"),
        ...between("icmp", echoRequest, "health checks of Cilium"),
        ...between("tcp", [4244, 4244], "Hubble of Cilium"),
    ];
}

function etcdRules({ etcd }: RuleArgs): Rule[] {
    const reason = "clients and peers of etcd";
    return etcd === "stacked"
        ? [{ from: "controlPlane", to: "controlPlane", protocol: "tcp", ports: etcdAll, reason }]
        : [
              { from: "controlPlane", to: "etcd", protocol: "tcp", ports: etcdClients, reason: "clients of etcd" },
              {
                  from: "bastion",
                  to: "etcd",
                  protocol: "tcp",
                  ports: etcdClients,
                  reason: "etcdctl of the admin steps",
              },
              { from: "etcd", to: "etcd", protocol: "tcp", ports: etcdAll, reason },
          ];
}

/** Rules that open the given protocol and ports between all nodes, both control planes and workers. */
function between(protocol: Rule["protocol"], ports: readonly [number, number], reason: string): Rule[] {
    return nodes.flatMap((from) => nodes.map((to): Rule => ({ from, to, protocol, ports, reason })));
}

function exists(groups: readonly Group[], side: Side): boolean {
    return side === "allowed" || side === "anybody" || groups.includes(side);
}
