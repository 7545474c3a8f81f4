import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { autoscalingKubelet } from "../../config/pools";
import { mergeSettings } from "./componentConfig";
import { join as joinScript, prepare as prepareScript } from "./scripts";
import type { JoiningArgs, JoiningContext } from "./context";
import { joinValues, prepareValues } from "./steps";
import { type Sysctls, sysctlScripts } from "./sysctls";
import type { SelfJoiningPool } from "../platforms/platform";
import { gzip, quote, Script, type Value } from "../machine/script";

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

export interface UserDataArgs {
    readonly pool: Pick<SelfJoiningPool, "name" | "parameter" | "group" | "hook">;
    /** The cluster's KubeletConfiguration. Its hash goes into the user data, so a change replaces the instances. */
    readonly kubelet: string;
    /** The input variables of prepare.sh and join.sh, with placeholders for values that only the instance knows. */
    readonly prepare: Readonly<Record<string, Value>>;
    readonly join: Readonly<Record<string, Value>>;
    /** Kernel parameters. @default none */
    readonly sysctls?: Sysctls;
}

/**
 * The EC2 user data for the instances of an auto scaling pool, compressed and base64-encoded. It holds no secret:
 * joining requires the bootstrap token, which an instance reads with its IAM role.
 */
export function userData({ pool, kubelet, prepare, join, sysctls = {} }: UserDataArgs): string {
    const service = selfJoin.renderShort({
        NODE: pool.name,
        PARAMETER: pool.parameter,
        GROUP: pool.group,
        HOOK: pool.hook,
        PREPARE:
            prepareScript.renderShort(prepare) +
            sysctlScripts(sysctls)
                .map(({ script, values }) =>
                    followingScript(script.renderShort({ NODE: instance.name, ...values, PREPARED: "" })),
                )
                .join(""),
        JOIN: joinScript.renderShort(join),
    });
    const text = executable(firstBoot.renderShort({ NODE: pool.name, SELF_JOIN: executable(service) }));
    // Append a hash of the KubeletConfiguration, so that changing it changes the user data and replaces the instances.
    // Running instances would not pick up the change, because they read that configuration only when they join.
    const compressed = gzip(`${text}# KubeletConfiguration ${fingerprint(kubelet)}\n`);
    if (compressed.length > limitBytes) {
        throw new pulumi.RunError(
            `the user data of pool ${pool.name} needs at least ${compressed.length} bytes, but EC2 allows only ${limitBytes}; ` +
                "shorten registryCas, registryMirrors, sysctls, the kubelet patches, or the kubelet and containerd settings",
        );
    }
    return Buffer.from(compressed).toString("base64");
}

/**
 * Wraps a script so that it can be appended to prepare.sh. Both scripts take the same lock, so the wrapper first
 * releases that lock (file descriptor 9).
 */
function followingScript(script: string): string {
    return `exec 9>&-\nbash -s -- create <<<${quote(script)}\n`;
}

/**
 * The EC2 user data for an auto scaling pool. Its instances run the same scripts as machines that are set up over SSH.
 */
export function userDataOf(pool: SelfJoiningPool, context: JoiningContext): pulumi.Output<string> {
    return userDataArgs(pool, context).apply(userData);
}

/** Collects the values from which `userData` renders a pool's script. */
export function userDataArgs(pool: SelfJoiningPool, context: JoiningContext): pulumi.Output<UserDataArgs> {
    const node = instanceJoinArgs(pool, context);
    return pulumi
        .output({ prepare: prepareValues(node), join: joinValues(node, pulumi.output(instance.token)) })
        .apply((values) => ({ pool, kubelet: context.kubelet, sysctls: context.sysctls, ...values }));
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

function executable(script: string): string {
    return `#!/usr/bin/env bash\n${script}`;
}
