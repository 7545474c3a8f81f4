/*
 * Every step, declared once. Control planes, workers, the user data of auto scaling pools, `review` and `repair` read
 * these lists. A step's revision is a line in its script.
 */
import type * as pulumi from "@pulumi/pulumi";
import type { Values } from "../machine/remoteScript";
import type { Script } from "../machine/script";
import type { JoiningArgs, NodeArgs } from "./context";
import * as scripts from "./scripts";
import {
    admitValues,
    drainValues,
    hasEtcd,
    joinValues,
    membershipValues,
    podNetworkValues,
    prepareValues,
    settleValues,
} from "./steps";
import { hasSysctlGlobs, hasSysctlNames, sysctlGlobValues, sysctlValues } from "./sysctls";

export interface Step {
    /** The last part of its resources' names, as in `control-plane-1-settle`. Never change it: it is part of URNs. */
    readonly name: string;
    /** What `review` says when the step runs again on an existing machine. @default "NAME runs again" */
    readonly review?: string;
    /** Whether `repair` may replace the step's resource. Never set it for a step with a delete script. */
    readonly isRepairable?: true;
}

/**
 * - "prepare" steps run before a node joins, and again before each reconfiguration of a worker.
 * - "join" steps run once.
 * - "reconfigure" steps may disturb pods, so they run on a limited number of nodes at a time.
 * - "finish" steps return the node to service.
 */
export type Stage = "prepare" | "join" | "reconfigure" | "finish";

export interface NodeStep extends Step {
    readonly stage: Stage;
    readonly runsOn: "machine" | "admin";
    readonly script: (node: NodeArgs) => Script;
    readonly values: (node: NodeArgs, token: pulumi.Output<string>) => Values;
    readonly limitSeconds: number;
    /** Whether the script downloads anything, and so needs the HTTP proxy. */
    readonly downloads?: true;
    /** For an optional step: whether this node needs it. */
    readonly isNeeded?: (node: JoiningArgs) => boolean;
    /**
     * For a step of the stage "prepare": its script undoes the step when called with `delete`. Such a step has a
     * resource on workers too, and reruns whenever prepare.sh does.
     */
    readonly isReversible?: true;
    /** What the instances of auto scaling pools run for this step. Without it, they skip the step. */
    readonly inUserData?: {
        readonly script: Script;
        readonly values: (node: JoiningArgs, token: pulumi.Output<string>) => Values;
    };
}

export const prepare: NodeStep = {
    name: "prepare",
    stage: "prepare",
    runsOn: "machine",
    script: scripts.prepareScript,
    values: (node) => ({ ...prepareValues(node), ...podNetworkValues(node) }),
    limitSeconds: 900,
    downloads: true,
    inUserData: { script: scripts.prepare, values: prepareValues },
    review: "its operating system is checked, and reconfigured where needed",
    isRepairable: true,
};

const sysctls: NodeStep = {
    name: "sysctls",
    stage: "prepare",
    runsOn: "machine",
    script: () => scripts.setSysctls,
    values: sysctlValues,
    limitSeconds: 900,
    isNeeded: hasSysctlNames,
    isReversible: true,
    inUserData: { script: scripts.setSysctls, values: sysctlValues },
    review: "its kernel parameters are reapplied without a restart",
};

const sysctlGlobs: NodeStep = {
    ...sysctls,
    name: "sysctls-globs",
    script: () => scripts.setSysctlGlobs,
    values: sysctlGlobValues,
    isNeeded: hasSysctlGlobs,
    inUserData: { script: scripts.setSysctlGlobs, values: sysctlGlobValues },
};

/** Creates the bootstrap token. Deleting its resource drains and removes the node, so never give it a new trigger. */
export const admit: NodeStep = {
    name: "admit",
    stage: "join",
    runsOn: "admin",
    script: (node) => (hasEtcd(node) ? scripts.admitMember : scripts.admit),
    values: admitValues,
    limitSeconds: 3000,
};

export const join: NodeStep = {
    name: "join",
    stage: "join",
    runsOn: "machine",
    script: (node) => {
        const ofControlPlane = hasEtcd(node) ? scripts.joinMember : scripts.joinControlPlane;
        return node.role === "worker" ? scripts.storedJoin : ofControlPlane;
    },
    values: joinValues,
    limitSeconds: 1500,
    inUserData: { script: scripts.join, values: joinValues },
};

/** Drains the node if containerd's version or the kubelet's minor version changes. */
const drain: NodeStep = {
    name: "drain",
    stage: "reconfigure",
    runsOn: "admin",
    script: () => scripts.drain,
    values: drainValues,
    limitSeconds: 3000,
};

export const settle: NodeStep = {
    name: "settle",
    stage: "reconfigure",
    runsOn: "machine",
    script: scripts.settleScript,
    values: settleValues,
    limitSeconds: 3000,
    downloads: true,
    review: "its configuration is reconciled, and services restart if needed",
    isRepairable: true,
};

/** Sets labels and taints, waits until the node is Ready, uncordons it and revokes its bootstrap token. */
export const membership: NodeStep = {
    name: "membership",
    stage: "finish",
    runsOn: "admin",
    script: () => scripts.membership,
    values: membershipValues,
    limitSeconds: 900,
    review: "the configured labels and taints are applied",
    isRepairable: true,
};

/** The steps of a node, in the order in which they run. External etcd's steps have the same names. */
export const nodeSteps: readonly NodeStep[] = [prepare, sysctls, sysctlGlobs, admit, join, drain, settle, membership];

/** Applies the node steps to the workers of a pool. */
export const rollout: Step = {
    name: "rollout",
    review: "its pool's interrupted update resumes, and the node is reconfigured if needed",
    isRepairable: true,
};

/** The steps of other components that `review` or `repair` must know. */
const otherSteps: readonly Step[] = [
    rollout,
    { name: "haproxy", review: "HAProxy reloads, connections stay open", isRepairable: true },
    ...["address", "declare", "dns", "apply", "start", "serve", "install"].map((name): Step => ({
        name,
        isRepairable: true,
    })),
];

/** The steps that a node needs in one stage, in order. */
export function stepsOf(stage: Stage, node: JoiningArgs): NodeStep[] {
    return nodeSteps.filter((step) => step.stage === stage && (step.isNeeded?.(node) ?? true));
}

/** Finds the step of a Command by the Command's name or URN. */
export function stepOfResource(name: string): Step | NodeStep | undefined {
    return [...nodeSteps, ...otherSteps].find((step) => name.endsWith(`-${step.name}`));
}
