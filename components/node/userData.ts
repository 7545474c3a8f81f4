import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { autoscalingKubelet } from "../../config/pools";
import { mergeSettings } from "./componentConfig";
import type { JoiningArgs, JoiningContext } from "./context";
import { type Stage, stepsOf } from "./stepList";
import type { SelfJoiningPool } from "../platforms/platform";
import { type Embedded, gzip, hashOf, quote, Script, type Value } from "../machine/script";

const selfJoin = new Script("components/node/self-join.sh", "aws-api.sh");
const firstBoot = new Script("components/node/user-data.sh");

/** EC2's size limit for user data, before base64 encoding. */
const limitBytes = 16384;

// Placeholders for values that are known only when the EC2 instance boots. self-join.sh fills them in.
const instance = {
    name: "@INSTANCE@",
    address: "@ADDRESS@",
    token: "@TOKEN@",
    providerId: "aws:///@ZONE@/@INSTANCE@",
    labels: {
        "node.kubernetes.io/instance-type": "@INSTANCE_TYPE@",
        "node.kubernetes.io/lifecycle": "@LIFECYCLE@",
        "topology.kubernetes.io/region": "@REGION@",
        "topology.kubernetes.io/zone": "@ZONE@",
    },
} as const;

/**
 * The EC2 user data for the instances of an auto scaling pool, compressed and base64-encoded. They run the same scripts
 * as machines that are set up over SSH. It holds no secret: joining requires the bootstrap token, which an instance
 * reads with its IAM role.
 */
export function userDataOf(pool: SelfJoiningPool, context: JoiningContext): pulumi.Output<Embedded> {
    return userDataArgs(pool, context).apply(userData);
}

export interface UserDataArgs {
    readonly pool: Pick<SelfJoiningPool, "name" | "parameter" | "group" | "hook">;
    /** The cluster's KubeletConfiguration. Its hash goes into the user data, so a change replaces the instances. */
    readonly kubelet: string;
    /** The scripts of two stages, with placeholders for values that only the instance knows. */
    readonly prepare: Embedded;
    readonly join: Embedded;
}

/** Renders the user data. Throws if it exceeds EC2's limit. */
export function userData({ pool, kubelet, prepare, join }: UserDataArgs): Embedded {
    const service = executable(selfJoin, {
        NODE: pool.name,
        PARAMETER: pool.parameter,
        GROUP: pool.group,
        HOOK: pool.hook,
        PREPARE: prepare,
        JOIN: join,
    });
    const { text, intent } = executable(firstBoot, { NODE: pool.name, SELF_JOIN: service });
    // Append a hash of the KubeletConfiguration, so that changing it changes the user data and replaces the instances.
    // Running instances would not pick up the change, because they read that configuration only when they join.
    const compressed = gzip(`${text}# KubeletConfiguration ${fingerprint(kubelet)}\n`);
    if (compressed.length > limitBytes) {
        throw new pulumi.RunError(
            `the user data of pool ${pool.name} needs at least ${compressed.length} bytes, but EC2 allows only ${limitBytes}; ` +
                "shorten registryCas, registryMirrors, sysctls, the kubelet patches, or the kubelet and containerd settings",
        );
    }
    return { text: Buffer.from(compressed).toString("base64"), intent: hashOf([intent, kubelet]) };
}

/** Collects the values from which `userData` renders a pool's script. */
export function userDataArgs(pool: SelfJoiningPool, context: JoiningContext): pulumi.Output<UserDataArgs> {
    const node = instanceJoinArgs(pool, context);
    return pulumi
        .all([scriptOfStage("prepare", node), scriptOfStage("join", node)])
        .apply(([prepare, join]) => ({ pool, kubelet: context.kubelet, prepare, join }));
}

/** Joins the scripts that instances run in one stage into a single script. */
function scriptOfStage(stage: Stage, node: JoiningArgs): pulumi.Output<Embedded> {
    const scripts = stepsOf(stage, node)
        .flatMap(({ inUserData }) => inUserData ?? [])
        .map(({ script, values }) =>
            pulumi.output(values(node, pulumi.output(instance.token))).apply((known) => embed(script, known)),
        );
    return pulumi.all(scripts).apply((all) => ({
        text: all.map(({ text }, index) => (index === 0 ? text : followingScript(text))).join(""),
        intent: hashOf(all.map(({ intent }) => intent)),
    }));
}

/**
 * Wraps a script so that it can be appended to another. Both scripts take the same lock, so the wrapper first releases
 * that lock (file descriptor 9).
 */
function followingScript(script: string): string {
    return `exec 9>&-\nbash -s -- create <<<${quote(script)}\n`;
}

function instanceJoinArgs(
    { name: pool, labels, taints, kubelet, containerd }: SelfJoiningPool,
    context: JoiningContext,
): JoiningArgs {
    const all = { ...instance.labels, "pulumi-kubeadm/pool": pool, ...labels };
    const nodeLabels = Object.entries(all).map(([key, value]) => `${key}=${value}`);
    return {
        machine: {
            name: instance.name,
            address: pulumi.output(instance.address),
            kubeletArgs: { "node-labels": nodeLabels.join(","), "provider-id": instance.providerId },
        },
        role: "worker",
        taints,
        kubelet: mergeSettings(autoscalingKubelet, kubelet),
        kubeletExtraArgs: context.kubeletFlags[pool],
        containerd,
        context,
    };
}

function fingerprint(text: string): string {
    return createHash("sha256").update(text).digest("hex").slice(0, 12);
}

function embed(script: Script, values: Readonly<Record<string, Value>>): Embedded {
    return { text: script.renderShort(values), intent: script.intent(values) };
}

function executable(script: Script, values: Readonly<Record<string, Value>>): Embedded {
    const { text, intent } = embed(script, values);
    return { text: `#!/usr/bin/env bash\n${text}`, intent };
}
