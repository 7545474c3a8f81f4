import type { Role } from "../../../components/machine/machine";
import { type Described, type DescribedMachine, nodesOf } from "../../stack/described";
import type { EtcdMember } from "../../health/etcdMember";
import type { Health, HealthIn } from "../../health/finding";
import { valueOf } from "../../health/result";
import { type NodeObject, withoutV } from "../../health/nodeObject";
import { memberOn } from "../../health/rules/etcd";
import { kubeletVersion } from "../../health/rules/nodes";
import { reportOf, type Observation } from "../../health/observation";

/** A row of the node table. Nodes that are in the cluster but not in the configuration get a row too. */
export interface NodeRow {
    readonly name: string;
    /** "unknown" for a node that the stack does not declare. */
    readonly role: Role | "unknown";
    readonly health: Health;
    readonly state: "Ready" | "NotReady" | "missing" | "unknown";
    /** False if the node is cordoned. */
    readonly isSchedulable: boolean;
    /** The Kubernetes version that the node should run; empty if none is configured for it. */
    readonly described: string;
    readonly kubelet: string;
    readonly controlPlane: readonly string[];
    readonly containerd: string;
}

/** Rows for the configured nodes, followed by rows for any other nodes of the cluster. */
export function nodeRows(described: Described, seen: Observation, healthIn: HealthIn): NodeRow[] {
    const objects = valueOf(seen.api)?.nodes;
    const machines = nodesOf(described);
    const undeclared = (objects ?? []).filter(({ name }) => !machines.some((machine) => machine.name === name));
    return [
        ...machines.map((machine) => nodeRow(machine, seen, healthIn)),
        ...undeclared.map((node) => ({
            name: node.name,
            role: described.autoscalingPools.includes(node.selfJoinedFor) ? ("worker" as const) : ("unknown" as const),
            health: healthIn("nodes", node.name),
            state: stateOf(node),
            isSchedulable: node.isSchedulable,
            described: "",
            kubelet: node.kubeletVersion,
            controlPlane: [],
            containerd: "",
        })),
    ];
}

function nodeRow(machine: DescribedMachine, seen: Observation, healthIn: HealthIn): NodeRow {
    const { name, role } = machine;
    const objects = valueOf(seen.api)?.nodes;
    const node = objects?.find((each) => each.name === name);
    const report = reportOf(seen, name);
    const health = healthIn("nodes", name);
    const tags = (report?.components ?? []).map(({ tag }) => tag);
    return {
        name,
        role,
        health: objects === undefined && health === "healthy" ? "unknown" : health,
        state: objects === undefined ? "unknown" : node === undefined ? "missing" : stateOf(node),
        isSchedulable: node?.isSchedulable ?? true,
        described: machine.version ?? "",
        kubelet: kubeletVersion(machine, seen),
        controlPlane: [...new Set(tags.map(withoutV))].sort(),
        containerd: report?.services.find((service) => service.name === "containerd")?.running ?? "",
    };
}

function stateOf({ isReady }: NodeObject): NodeRow["state"] {
    return isReady ? "Ready" : "NotReady";
}

/** A row of the etcd table. */
export interface MemberRow {
    readonly name: string;
    readonly health: Health;
    readonly state: "leader" | "follower" | "learner" | "down" | "unknown";
    readonly version: string;
    readonly sizeBytes: number;
    /** The database size at which etcd starts to reject writes. */
    readonly quotaBytes: number;
    readonly alarms: readonly string[];
}

export function memberRows({ etcdMembers }: Described, seen: Observation, healthIn: HealthIn): MemberRow[] {
    return etcdMembers.map((name) => {
        const member = memberOn(name, seen);
        return {
            name,
            health: member === undefined ? "unknown" : healthIn("etcd", name),
            state: member === undefined ? "unknown" : memberState(member),
            version: member?.version ?? "",
            sizeBytes: member?.sizeBytes ?? 0,
            quotaBytes: member?.quotaBytes ?? 0,
            alarms: (member?.alarms ?? []).filter(({ memberId }) => memberId === member?.id).map((alarm) => alarm.name),
        };
    });
}

function memberState({ id, leaderId, members }: EtcdMember): MemberRow["state"] {
    if (id === "") {
        return "down";
    }
    if (members.some((member) => member.id === id && member.isLearner)) {
        return "learner";
    }
    return id === leaderId ? "leader" : "follower";
}
