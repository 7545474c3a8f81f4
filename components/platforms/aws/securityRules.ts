import { apiServerPort } from "../../../base/ports";

/** What has a security group. */
export type Group = "bastion" | "loadBalancer" | "publicLoadBalancer" | "controlPlane" | "worker" | "etcd";
/** The other side of a rule: a group, the networks that may come in, or everybody. */
export type Side = Group | "allowed" | "anybody";

/** Packets that may go from one side to another. Answers may always come back. */
export interface Rule {
    readonly from: Side;
    readonly to: Side;
    readonly protocol: "tcp" | "udp" | "icmp" | "all";
    /** First and last port; of ICMP type and code; none for all protocols. */
    readonly ports?: readonly [number, number];
    /** Why; AWS shows it beside the rule. */
    readonly reason: string;
}

/** What decides about the rules. */
export interface RuleArgs {
    readonly etcd: "stacked" | "external";
    readonly cni: "flannel" | "cilium" | "none";
    /** Whether a load balancer that the internet reaches is there. */
    readonly isPublic: boolean;
    /** What lets a bastion in that is there: the id of its security group, or a CIDR. Without it, one is made. */
    readonly bastion?: string;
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

/** The groups that a cluster needs. */
export function groupsOf({ etcd, isPublic, bastion }: RuleArgs): Group[] {
    return [
        ...(bastion === undefined ? (["bastion"] as const) : []),
        "loadBalancer",
        ...(isPublic ? (["publicLoadBalancer"] as const) : []),
        ...nodes,
        ...(etcd === "external" ? (["etcd"] as const) : []),
    ];
}

/** Every packet that a cluster needs to let through, and no other. */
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
    // Of a bastion that is there, only its way to the cluster is the cluster's business.
    const mayCome = (from: Side, to: Side): boolean => exists(groups, from) || (from === "bastion" && to !== "anybody");
    return all.filter(({ from, to }) => mayCome(from, to) && exists(groups, to));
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

/** The same rule between all nodes. */
function between(protocol: Rule["protocol"], ports: readonly [number, number], reason: string): Rule[] {
    return nodes.flatMap((from) => nodes.map((to): Rule => ({ from, to, protocol, ports, reason })));
}

function exists(groups: readonly Group[], side: Side): boolean {
    return side === "allowed" || side === "anybody" || groups.includes(side);
}
