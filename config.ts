import { existsSync, readFileSync } from "node:fs";
import * as pulumi from "@pulumi/pulumi";
import { addressRules } from "./config/rules/addresses";
import { autoscalingRules } from "./config/rules/autoscaling";
import { platforms } from "./components/platforms/platforms";
import type { ClusterConfig } from "./config/clusterConfig";
import { projectName, projectNameProblems } from "./config/projectName";
import { ciliumRules } from "./config/rules/cilium";
import { containerdRules } from "./config/rules/containerd";
import { controlPlaneFileRules } from "./config/rules/controlPlaneFiles";
import { defaults, withDefaults } from "./config/defaults";
import { encryptionRules } from "./config/rules/encryption";
import { etcdRules } from "./config/rules/etcd";
import { extraArgsRules } from "./config/rules/extraArgs";
import { kubeletRules, kubeProxyRules } from "./config/rules/fields";
import { haproxyRules } from "./config/rules/haproxy";
import { httpProxyRules } from "./config/rules/httpProxy";
import { misread } from "./config/misread";
import type { PlatformTraits } from "./config/platformTraits";
import { readKeys, secretKeys } from "./config/readKeys";
import { labelAndTaintRules } from "./config/rules/labels";
import { leaderElectionRules } from "./config/rules/leaderElection";
import { policyRules, subnetRules } from "./config/rules/network";
import { countRules } from "./config/rules/nodes";
import { patchRules } from "./config/rules/patches";
import { nodeListRules, poolRules } from "./config/rules/poolRules";
import { registryLoginRules } from "./config/rules/registryLogins";
import { registryCaRules, registryMirrorRules } from "./config/rules/registryMirrors";
import { renewalRules } from "./config/rules/renewal";
import { bucketRules, snapshotRules } from "./config/rules/snapshots";
import { staticPodRules } from "./config/rules/staticPods";
import { sysctlRules } from "./config/rules/sysctls";
import { versionRules } from "./config/rules/version";
import { throwAll } from "./base/problems";

type Rule = (config: ClusterConfig, platform: PlatformTraits) => string[];

/** What concerns clusters on every platform. */
const rules: readonly Rule[] = [
    countRules,
    etcdRules,
    poolRules,
    autoscalingRules,
    nodeListRules,
    versionRules,
    subnetRules,
    policyRules,
    ciliumRules,
    addressRules,
    extraArgsRules,
    controlPlaneFileRules,
    encryptionRules,
    staticPodRules,
    leaderElectionRules,
    kubeletRules,
    kubeProxyRules,
    labelAndTaintRules,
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
];

/** Reads the configuration of the stack; throws one error that names all of its problems. */
export function readConfig(): ClusterConfig {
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
    const typed = { file: stackFile(), project: pulumi.getProject() };
    return parseConfig(pulumi.getStack(), texts, inTheOpen(prefix, texts), typed);
}

/** What people typed; nothing where the stack's file lies elsewhere. */
function stackFile(): string {
    const path = `Pulumi.${pulumi.getStack()}.yaml`;
    return existsSync(path) ? readFileSync(path, "utf8") : "";
}

/** Those secrets of a stack that its file holds as everybody can read them. */
function inTheOpen(prefix: string, texts: Readonly<Record<string, string>>): string[] {
    // As the engine tells the program; one that runs inside another program is told nothing.
    const encrypted = process.env.PULUMI_CONFIG_SECRET_KEYS;
    return encrypted === undefined ? [] : secretKeys(texts).filter((key) => !encrypted.includes(`"${prefix}${key}"`));
}

/**
 * The configuration of a stack from its texts by key; an empty text or map stands for the default. Also given are the keys of
 * secrets that are not encrypted, which is a problem, the text of the stack's file with the name of its project, and what an
 * error says has the problems.
 */
export function parseConfig(
    stack: string,
    texts: Readonly<Record<string, string>>,
    open: readonly string[] = [],
    typed = { file: "", project: "" },
    subject = `Pulumi.${stack}.yaml`,
): ClusterConfig {
    const { given, problems, unread } = readKeys(texts);
    const platform = platforms[given.platform ?? defaults.platform];
    const config = withDefaults(stack, { ...platform.defaults, ...given });
    const readable = open.map(
        (key) => `${key}: everybody can read it there; npm run pulumi -- config set --secret ${key} < FILE`,
    );
    const platformRules = unread.includes("platform") ? [] : [platform.rules];
    throwAll(subject, [
        ...problems,
        ...readable,
        ...misread(typed.file, typed.project, given),
        ...[...rules, ...platformRules].flatMap((rule) => saidBy(rule, config, platform, unread)),
    ]);
    return deepFreeze(config);
}

/** What a rule says; nothing when it asks for a key without a readable value, for it would speak of the default. */
function saidBy(rule: Rule, config: ClusterConfig, platform: PlatformTraits, unread: readonly string[]): string[] {
    const asked = new Set<string | symbol>();
    const watched = new Proxy(config, {
        get: (target, key): unknown => {
            asked.add(key);
            return Reflect.get(target, key);
        },
    });
    const said = rule(watched, platform);
    return unread.some((key) => asked.has(key)) ? [] : said;
}

function deepFreeze<T>(value: T): T {
    if (typeof value === "object" && value !== null) {
        Object.values(value).forEach(deepFreeze);
        Object.freeze(value);
    }
    return value;
}
