import { parse } from "yaml";
import { withUnixLineEnds } from "../../base/yamlInput";
import { stripProjectPrefix } from "../../config/misread";
import { projectName } from "../../config/projectName";
import type { Versioned } from "../../config/software";
import { bareVersion } from "../../config/values/version";
import type { Facts } from "./cluster";
import type { State } from "./state";

/** Basic data from Pulumi.STACK.yaml and the Pulumi state. An empty string means "none". */
export interface StackSummary {
    /** The platform that the stack is deployed on. Falls back to the configured platform, and then to "unknown". */
    readonly platform: string;
    readonly clusterName: string;
    /** The configured Kubernetes version, or the running version if none is configured. */
    readonly kubernetesVersion: string;
    /** The versions of the last completed update; absent if there was none. */
    readonly running?: Versioned;
    /** The value of the config key `mirror`. */
    readonly mirror: string;
    /** The unvalidated `config` section of Pulumi.STACK.yaml. Keys have no project prefix. */
    readonly values: Readonly<Record<string, unknown>>;
    readonly resources: number;
    readonly protectedResources: string;
    readonly encryptedKeys: string;
    readonly secretsProvider: string;
    /** Present while the stack is adopting an existing cluster, until an update with `adoption: manage` completes. */
    readonly isAdopting?: true;
}

interface StackFile {
    readonly config?: Readonly<Record<string, unknown>> | null;
    readonly environment?: unknown;
}

/**
 * Maps each platform to the type of its Pulumi component. The deployed platform is detected by looking for these types
 * in the state, because a half-created stack has no outputs to read it from.
 */
const platformComponents = [
    ["aws", "kubeadm:platforms:Aws"],
    ["hosts", "kubeadm:platforms:Hosts"],
    ["local", "kubeadm:platforms:Local"],
] as const;

/** Summarizes Pulumi.STACK.yaml and the Pulumi state. `fileText` is undefined if the YAML file does not exist. */
export function summarize(fileText: string | undefined, { resources, secretsProvider }: State): StackSummary {
    const file = parseFile(fileText);
    const entries = Object.entries(file?.config ?? {});
    const configured = (name: string, ifNotText = ""): string => {
        const value = entries.find(([key]) => stripProjectPrefix(key, projectName) === name)?.[1] ?? "";
        return typeof value === "string" || typeof value === "number" ? String(value).trim() : ifNotText;
    };
    const facts = factsOfProgram(resources);
    const isAdopting = facts ? facts.adoption === "observe" : configured("adoption") !== "";
    const deployed = platformComponents.find(([, component]) => resources.some(({ type }) => type === component))?.[0];
    const defaultPlatform = file === undefined || file.environment !== undefined ? "unknown" : "local";
    return {
        platform: deployed ?? (configured("platform", "unknown").toLowerCase() || defaultPlatform),
        clusterName: facts?.clusterName ?? configured("clusterName"),
        kubernetesVersion: bareVersion(configured("kubernetesVersion")) || (facts?.kubernetesVersion ?? ""),
        ...(facts && { running: { kubernetesVersion: facts.kubernetesVersion, software: facts.software } }),
        mirror: configured("mirror"),
        values: Object.fromEntries(entries.map(([key, value]) => [stripProjectPrefix(key, projectName) ?? key, value])),
        resources: resources.length,
        protectedResources: resources
            .flatMap(({ urn, protect }) => (protect === true ? urn.split("::").slice(-1) : []))
            .join(", "),
        encryptedKeys: entries
            .flatMap(([key, value]) => (isEncrypted(value) ? [stripProjectPrefix(key, projectName) ?? key] : []))
            .join(", "),
        secretsProvider,
        ...(isAdopting ? { isAdopting } : {}),
    };
}

/**
 * Parses a stack file; undefined if it is missing or invalid. `npm start` and Pulumi report syntax errors themselves.
 */
function parseFile(text: string | undefined): StackFile | undefined {
    try {
        return text === undefined
            ? undefined
            : ((parse(withUnixLineEnds(text), { merge: true, logLevel: "error" }) as StackFile | null) ?? {});
    } catch {
        return undefined;
    }
}

/** Whether a config value is or contains an encrypted Pulumi secret (`{ secure: … }`). */
export function isEncrypted(value: unknown): boolean {
    if (typeof value !== "object" || value === null) {
        return false;
    }
    const isSecret = Object.keys(value).join() === "secure" && typeof Object.values(value)[0] === "string";
    return isSecret || Object.values(value).some(isEncrypted);
}

/** Reads the stack output `facts`: the configuration of the last completed `pulumi up`, if there was one. */
export function factsOfProgram(resources: State["resources"]): Partial<Facts> | undefined {
    return resources.find(({ type }) => type === "pulumi:pulumi:Stack")?.outputs?.facts;
}
