import * as pulumi from "@pulumi/pulumi";
import pLimit from "p-limit";
import { admin } from "../../base/machinesInFront";
import { throwAll } from "../../base/problems";
import type { ClusterConfig } from "../../config/clusterConfig";
import { clusterKeys } from "../../config/keys";
import { versionsOf } from "../../config/software";
import type { GivenPki } from "../../config/values/pki";
import { opensslTrustAnchors } from "../loadBalancer/trustAnchors";
import { askMachine } from "../machine/askMachine";
import { Script } from "../machine/script";
import { authorities, publicKeyOf } from "../pki/certificates";
import { fingerprint } from "../pki/fingerprints";
import { configuredConnection } from "../platforms/hosts/identity";
import { advise } from "./announce";
import { type ClusterFacts, knownNodes, stateFormat } from "./clusterFacts";
import { keyVersionOf } from "./encryption";

const readAdopted = new Script("components/cluster/read-adopted.sh");
/** The limit on parallel SSH logins. It is below sshd's default MaxStartups (10), so a bastion drops none of them. */
const loginsAtOnce = 8;

/** The output of read-adopted.sh, parsed from its "name value" lines. */
export type Report = Readonly<Record<string, string | undefined>>;

export interface Verified extends Required<Pick<ClusterFacts, "conversions">> {
    /**
     * The update counter that a previous stack stored in the cluster, or 0 if there is none.
     * A stack refuses to update a cluster whose counter is ahead of its own. The adopting stack stores a higher number,
     * so the previous stack can no longer change the cluster.
     */
    readonly serial: number;
}

/**
 * Checks that an existing cluster matches the configuration, before this stack adopts it. Inspects each machine over
 * SSH, and throws if a value such as the CA, node name or Kubernetes version differs.
 */
export async function verifyAdoption(
    config: ClusterConfig,
    facts: ClusterFacts,
    pki: GivenPki,
    opts: pulumi.InvokeOptions,
): Promise<Verified> {
    const missing = (["ca", "frontProxyCa", "etcdCa", "serviceAccountKey"] as const).filter((field) => !(field in pki));
    throwAll(
        "this change",
        missing.map((field) => `adoption: pki.${field} is missing; run npm run adopt to read it from the cluster`),
    );
    const machines = await pLimit(loginsAtOnce).map(facts.adopted ?? [], async (name) => {
        const connection = configuredConnection(config, name);
        const output = connection === undefined ? "" : await askMachine(connection, readAdopted, { NODE: name }, opts);
        const lines = [...output.matchAll(/^(\S+) (.*)$/gm)].map(([, key = "", value]) => [key, value] as const);
        const report: Report = Object.fromEntries(lines);
        if (report["end"] !== undefined) {
            return { name, report, problems: machineProblems(name, report, facts, pki) };
        }
        const problem = `could not inspect the machine or its Node object: ${output.split("\nFAILED")[0]?.trim().split("\n").at(-1) ?? ""}`;
        if (pulumi.runtime.isDryRun()) {
            await advise(`adoption: ${name}: ${problem}; pulumi up will retry this check`, opts.parent);
        }
        return { name, report, problems: pulumi.runtime.isDryRun() ? [] : [problem] };
    });
    throwAll(
        "this change",
        machines.flatMap(({ name, problems }) => problems.map((problem) => `adoption: ${name}: ${problem}`)),
    );
    const conversions = machines.flatMap(({ name, report: { runtime, converted } }) => {
        const isCurrent = runtime?.replace(/^containerd:\/\/v?/, "") === versionsOf(config).containerd;
        const isUnchanged = runtime === undefined || (isCurrent && converted !== undefined);
        return isUnchanged ? [] : [[name, isCurrent ? "restart" : "drain"] as const];
    });
    return {
        serial: Math.max(0, ...machines.map(({ report }) => Number(report["serial"]) || 0)),
        conversions: Object.fromEntries(conversions),
    };
}

/** Returns an error message for each mismatch between the inspected machine (`report`) and the configuration. */
export function machineProblems(name: string, report: Report, facts: ClusterFacts, pki: GivenPki): string[] {
    const claim = differs("clusterName", report["claim"] ?? facts.clusterName, facts.clusterName);
    if (!knownNodes(facts).includes(name)) {
        const isOurs = name === admin || hasPem(report["haproxy"], opensslTrustAnchors(pki.ca?.certPem ?? ""));
        return [
            ...claim,
            ...unless(
                report["node"] === undefined,
                `this machine is a node, but "${name}" must be a machine outside the cluster; use another machine`,
            ),
            ...unless(
                isOurs,
                "this machine is listed as a load balancer, but has no HAProxy that trusts the cluster's CA (pki.ca); " +
                    `if you manage the load balancer yourself, list this machine as "${admin}" in hosts, to use it only for kubectl`,
            ),
        ];
    }
    const role = facts.controlPlaneNodes.includes(name) ? "control plane" : "worker";
    const cas = role === "worker" ? [authorities.kubernetes] : Object.values(authorities);
    const identity = [
        ...claim,
        ...cas.flatMap(({ file, field }) =>
            unless(
                hasPem(report[`${file}.crt`], pki[field]?.certPem),
                `/etc/kubernetes/pki/${file}.crt does not match pki.${field}`,
            ),
        ),
        ...differs("the role", report["nodes"] === undefined ? "worker" : "control plane", role),
        ...differs("the node name", report["node"], facts.customNames?.[name] ?? name),
        ...differs("kubernetesVersion", report["version"]?.slice(1), facts.kubernetesVersion),
    ];
    return identity.length > 0 || role === "worker" ? identity : controlPlaneProblems(report, facts, pki);
}

function controlPlaneProblems(report: Report, facts: ClusterFacts, pki: GivenPki): string[] {
    const { serviceAccountKey = "", encryptionKeys = [] } = pki;
    const names = knownNodes(facts).map((name) => facts.customNames?.[name] ?? name);
    const unlisted = (report["nodes"] ?? "").split(" ").filter((node) => !names.includes(node));
    const keys = encryptionKeys.map((key, index) => `${index + 1} ${key}\n`).join("");
    const endpoint = clusterKeys.controlPlaneEndpoint.read(report["controlPlaneEndpoint"] ?? "none");
    const flag = "encryption-provider-config";
    return [
        ...unless(
            hasPem(report["sa.pub"], publicKeyOf(serviceAccountKey)),
            "/etc/kubernetes/pki/sa.pub does not match pki.serviceAccountKey",
        ),
        ...unless(
            (report["encryption"] ?? fingerprint("")) === fingerprint(keys),
            "the machine's keys for encrypting Secrets do not match pki.encryptionKeys",
        ),
        ...differs("encryptionKeyVersion", String(encryptionKeys.length), String(keyVersionOf(facts))),
        ...differs(
            `the API server flag ${flag}`,
            report["encryption-file"],
            facts.settings.apiServerExtraArgs[flag]?.toString(),
        ),
        ...differs("controlPlaneEndpoint", endpoint, facts.controlPlaneEndpoint),
        ...(["podSubnet", "serviceSubnet", "dnsDomain"] as const).flatMap((key) =>
            differs(key, report[key], facts[key]),
        ),
        ...unless(unlisted.length === 0, `the "hosts" key has no entry for the nodes ${unlisted.join(", ")}`),
        ...unless(
            report["converted"] !== undefined || facts.cni === "none",
            "the cluster already has a CNI plugin; to keep it, set `cni: none`",
        ),
        ...unless(
            Number(report["format"] ?? 0) <= stateFormat,
            "the cluster was previously managed by a newer release of pulumi-kubeadm; use that release to adopt it",
        ),
    ];
}

function hasPem(base64 = "", expected = "none"): boolean {
    const [blocks = ""] = /-----BEGIN.*-----/s.exec(Buffer.from(base64, "base64").toString()) ?? [];
    return blocks.replaceAll(/\s/g, "") === expected.replaceAll(/\s/g, "");
}

function differs(what: string, running = "not set", configured = "not set"): string[] {
    return unless(
        running === configured,
        `${what} is ${running} in the cluster, but ${configured} in the configuration`,
    );
}

function unless(isFine: boolean, problem: string): string[] {
    return isFine ? [] : [problem];
}
