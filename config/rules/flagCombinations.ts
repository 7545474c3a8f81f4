import type { ClusterConfig } from "../clusterConfig";
import { commaSeparated, goInteger } from "../values/goSyntax";
import type { ExtraArgs } from "../values/readers";
import { among, type Checks, forAll, textThat } from "./checks";
import { patchesOf, setsFlags } from "./patchContents";

/** Maps an authorization mode to the API server flag that names its required configuration file. */
const modeFiles = { ABAC: "authorization-policy-file", Webhook: "authorization-webhook-config-file" };

/** Validators for the audit log flags. As in the API server, they apply only if `audit-log-path` is set. */
const auditLogChecks: Checks = {
    ...forAll(
        ["audit-log-maxage", "audit-log-maxbackup", "audit-log-maxsize"],
        textThat((text) => goInteger(text) >= 0, "is too low; use 0 or more"),
    ),
    "audit-log-format": among("json", "legacy"),
    "audit-log-mode": among("batch", "blocking", "blocking-strict"),
};

/** Rejects conflicting API server flags, and flags that lack a required companion flag. */
export function flagCombinationRules({
    apiServerExtraArgs: flags,
    patches,
    kubernetesVersion,
}: ClusterConfig): string[] {
    // If a kubeadm patch also sets flags, the final flags are unknown and cannot be checked.
    if (patchesOf("kube-apiserver", patches).some(setsFlags)) {
        return [];
    }
    const disabled = valuesOf(flags, "disable-admission-plugins");
    return [
        ...oidcProblems(flags),
        ...authorizationProblems(flags),
        ...auditLogProblems(flags, kubernetesVersion),
        ...valuesOf(flags, "enable-admission-plugins")
            .filter((plugin) => disabled.includes(plugin))
            .map(
                (plugin) =>
                    `${plugin} is in both enable-admission-plugins and disable-admission-plugins; remove it from one`,
            ),
    ].map((problem) => `apiServerExtraArgs: ${problem}`);
}

function oidcProblems(flags: ExtraArgs): string[] {
    const oidc = Object.keys(flags).find((flag) => flag.startsWith("oidc-"));
    if (oidc === undefined) {
        return [];
    }
    if (isSet(flags, "authentication-config")) {
        return [`${oidc} and authentication-config are mutually exclusive; keep one of them`];
    }
    const missing = ["oidc-issuer-url", "oidc-client-id"].filter((flag) => !isSet(flags, flag));
    return missing.length === 0 ? [] : [`${oidc} requires you to also set ${missing.join(" and ")}`];
}

function authorizationProblems(flags: ExtraArgs): string[] {
    if (isSet(flags, "authorization-config")) {
        return Object.keys(flags)
            .filter((flag) => /^authorization-(mode|webhook-)/.test(flag))
            .map((flag) => `${flag} and authorization-config are mutually exclusive; keep one of them`);
    }
    return Object.entries(modeFiles)
        .filter(([mode, file]) => valuesOf(flags, "authorization-mode").includes(mode) !== isSet(flags, file))
        .map(([mode, file]) => `${mode} in authorization-mode requires ${file}, and vice versa; set both or neither`);
}

function auditLogProblems(flags: ExtraArgs, version: string): string[] {
    return Object.entries(isSet(flags, "audit-log-path") ? auditLogChecks : {}).flatMap(([flag, check]) => {
        const problem = check(valuesOf(flags, flag), version);
        return problem === undefined ? [] : [`${flag}${problem}`];
    });
}

function isSet(flags: ExtraArgs, flag: string): boolean {
    return valuesOf(flags, flag).length > 0;
}

function valuesOf(flags: ExtraArgs, flag: string): string[] {
    return commaSeparated([flags[flag] ?? []].flat());
}
