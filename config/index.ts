import { existsSync, readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { addonRules, publicAddonKeys, secretInPublicKey } from "./rules/addons";
import { ingressRules } from "./rules/serving";
import { addressRules } from "./rules/addresses";
import { adoptionRules } from "./rules/adoption";
import { autoscalingRules } from "./rules/autoscaling";
import type { ClusterConfig } from "./clusterConfig";
import { projectName, projectNameProblems } from "./projectName";
import { ciliumRules } from "./rules/cilium";
import { containerdRules } from "./rules/containerd";
import { controlPlaneFileRules } from "./rules/controlPlaneFiles";
import { defaults, withDefaults } from "./defaults";
import { customNameRules } from "./rules/customNames";
import { dnsRules } from "./rules/dns";
import { dualStackRules } from "./rules/dualStack";
import { encryptionRules } from "./rules/encryption";
import { etcdRules } from "./rules/etcd";
import { componentFlagRules } from "./rules/extraArgs";
import { kubeletFieldRules, kubeletRules, kubeProxyRules } from "./rules/fields";
import { haproxyRules } from "./rules/haproxy";
import { httpProxyRules } from "./rules/httpProxy";
import { keysIn, misplacedKeys } from "./misplaced";
import { misreadNumbers } from "./misread";
import type { PlatformTraits } from "./platformTraits";
import { readKeys, secretKeys } from "./readKeys";
import { type Running, withRunningDefaults } from "./runningDefaults";
import { kubeletFlagRules } from "./rules/kubeletExtraArgs";
import { kubeletFlagCombinationRules } from "./rules/kubeletFlagCombinations";
import { labelAndTaintRules } from "./rules/labels";
import { leaderElectionRules } from "./rules/leaderElection";
import { policyRules, subnetRules } from "./rules/network";
import { countRules } from "./rules/nodes";
import { patchRules } from "./rules/patches";
import { nodeListRules, poolRules } from "./rules/poolRules";
import { registryLoginRules } from "./rules/registryLogins";
import { registryCaRules, registryMirrorRules } from "./rules/registryMirrors";
import { renewalRules } from "./rules/renewal";
import { bucketRules, snapshotRules } from "./rules/snapshots";
import { staticPodRules } from "./rules/staticPods";
import { sysctlRules } from "./rules/sysctls";
import { versionRules } from "./rules/version";
import { softwareRules } from "./software";
import { missingPlatformProblems } from "./unusedKeys";
import { throwAll, withoutRepeats } from "../base/problems";
import { withUnixLineEnds } from "../base/yamlInput";

type Rule = (config: ClusterConfig, platform: PlatformTraits) => string[];

/** The defaults and validation rules of each platform, by platform name. */
type Platforms = Readonly<
    Record<
        ClusterConfig["platform"],
        PlatformTraits & { readonly defaults: Partial<ClusterConfig>; readonly rules: Rule }
    >
>;

/** Validation rules that apply on every platform. Each should read few keys; see `runRule`. */
const rules: readonly Rule[] = [
    countRules,
    etcdRules,
    poolRules,
    autoscalingRules,
    nodeListRules,
    customNameRules,
    versionRules,
    softwareRules,
    subnetRules,
    dualStackRules,
    policyRules,
    ciliumRules,
    addonRules,
    ingressRules,
    addressRules,
    dnsRules,
    ...componentFlagRules,
    controlPlaneFileRules,
    encryptionRules,
    staticPodRules,
    leaderElectionRules,
    kubeletFieldRules,
    kubeletRules,
    ...kubeletFlagRules,
    kubeletFlagCombinationRules,
    kubeProxyRules,
    ...labelAndTaintRules,
    patchRules,
    sysctlRules,
    containerdRules,
    registryMirrorRules,
    registryCaRules,
    registryLoginRules,
    httpProxyRules,
    haproxyRules,
    renewalRules,
    snapshotRules,
    bucketRules,
    adoptionRules,
];

/** Reads and validates the stack's configuration. Throws one error that lists all problems. */
export function readConfig(platforms: Platforms, running?: Running): ClusterConfig {
    if (Object.keys(pulumi.runtime.allConfig()).some((key) => key.startsWith(`${projectName}:`))) {
        throwAll("Pulumi.yaml", projectNameProblems(pulumi.getProject()));
    }
    const prefix = `${pulumi.getProject()}:`;
    const texts: Record<string, string> = {};
    for (const [key, value] of Object.entries(pulumi.runtime.allConfig())) {
        if (key.startsWith(prefix)) {
            texts[key.slice(prefix.length)] = value;
        }
    }
    const encrypted = publicAddonKeys.filter((key) =>
        process.env.PULUMI_CONFIG_SECRET_KEYS?.includes(`"${prefix}${key}"`),
    );
    throwAll(`Pulumi.${pulumi.getStack()}.yaml`, encrypted.map(secretInPublicKey));
    const typed = { file: stackFile(), project: pulumi.getProject(), isNew: running === undefined };
    const given = withRunningDefaults(texts, running);
    return parseConfig(platforms, pulumi.getStack(), given, plainTextSecrets(prefix, texts), typed);
}

/** The config keys that Pulumi.<stack>.yaml names. */
export function typedKeys(): string[] {
    return keysIn(stackFile(), pulumi.getProject());
}

/** The raw text of Pulumi.<stack>.yaml; empty if the file is not in the working directory. */
function stackFile(): string {
    const path = `Pulumi.${pulumi.getStack()}.yaml`;
    return existsSync(path) ? withUnixLineEnds(readFileSync(path, "utf8")) : "";
}

/** The config keys that must be secrets but are stored in plain text. */
function plainTextSecrets(prefix: string, texts: Readonly<Record<string, string>>): string[] {
    // Pulumi lists the encrypted config keys in this environment variable. An inline Automation API program lacks the
    // variable, so unencrypted secrets cannot be detected there.
    const encrypted = process.env.PULUMI_CONFIG_SECRET_KEYS;
    return encrypted === undefined ? [] : secretKeys(texts).filter((key) => !encrypted.includes(`"${prefix}${key}"`));
}

/**
 * Parses and validates raw config values. A key set to an empty string or map gets its default.
 *
 * @param plainTextKeys The secrets that the user forgot to encrypt.
 * @param typed The stack file as the user wrote it, to detect mistakes such as wrong indentation. `isNew`
 * says that it would create a cluster.
 * @param subject Where the values came from, for error messages.
 */
export function parseConfig(
    platforms: Platforms,
    stack: string,
    texts: Readonly<Record<string, string>>,
    plainTextKeys: readonly string[] = [],
    typed: { file: string; project: string; isNew?: boolean } = { file: "", project: "" },
    subject = `Pulumi.${stack}.yaml`,
): ClusterConfig {
    // Stop here if a key is wrongly indented or prefixed. Pulumi ignores such a key, so further errors would be
    // misleading.
    throwAll(subject, withoutRepeats(misplacedKeys(typed.file, typed.project)));
    const { given, problems, unread: invalid } = readKeys(texts);
    const noPlatform = typed.isNew === true ? missingPlatformProblems(texts) : [];
    const unread = noPlatform.length > 0 ? [...invalid, "platform"] : invalid;
    const platform = platforms[given.platform ?? defaults.platform];
    const config = withDefaults(stack, { ...platform.defaults, ...given });
    const plainTextProblems = plainTextKeys.map(
        (key) =>
            `${key}: is stored in plain text; encrypt it with npm run pulumi -- config set --secret ${key} < FILE, where FILE contains the value`,
    );
    const platformRules = unread.includes("platform") ? [] : [platform.rules];
    const all = [
        ...noPlatform,
        ...problems,
        ...plainTextProblems,
        ...misreadNumbers(typed.file, typed.project, given),
        ...[...rules, ...platformRules].flatMap((rule) => runRule(rule, config, platform, unread)),
    ];
    throwAll(subject, withoutRepeats(all));
    return deepFreeze(config);
}

/**
 * Runs a validation rule and returns its errors. `unread` lists the keys that failed to parse and fell back to their
 * defaults. If the rule reads such a key, the rule's errors could be misleading and are dropped.
 */
function runRule(rule: Rule, config: ClusterConfig, platform: PlatformTraits, unread: readonly string[]): string[] {
    const accessed = new Set<string | symbol>();
    const watched = new Proxy(config, {
        get: (target, key): unknown => {
            accessed.add(key);
            return Reflect.get(target, key);
        },
    });
    const problems = rule(watched, platform);
    return unread.some((key) => accessed.has(key)) ? [] : problems;
}

function deepFreeze<T>(value: T): T {
    if (typeof value === "object" && value !== null) {
        Object.values(value).forEach(deepFreeze);
        Object.freeze(value);
    }
    return value;
}
