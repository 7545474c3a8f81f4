import { didYouMean } from "../../base/names";
import type { ExtraArgsKey } from "../tables/ownFlags";
import { otherVersionProblem, tableOf } from "../tables/upstream";
import { flagField, separatorOf } from "../values/flagFields";
import { commaSeparated } from "../values/goSyntax";
import { parseFlag, typeProblem } from "../values/kinds";
import { type ExtraArgs, type Json, quoted } from "../values/readers";
import { allProblems, among, type Check, type Checks, forAll, knownIn, previousMinor, range, textThat } from "./checks";
import { gateFlagProblem } from "./featureGates";
import { nodeLabelsProblem } from "./kubeletLabels";
import { kubeletChecks } from "./kubeletValues";

type FlagKey = ExtraArgsKey | "kubeletExtraArgs";

/** The component that each `*ExtraArgs` key configures. */
export const componentNames: Readonly<Record<FlagKey, string>> = {
    apiServerExtraArgs: "kube-apiserver",
    controllerManagerExtraArgs: "kube-controller-manager",
    schedulerExtraArgs: "kube-scheduler",
    etcdExtraArgs: "etcd",
    kubeletExtraArgs: "kubelet",
};

const common: Checks = {
    "logging-format": among("text", "json"),
    "show-hidden-metrics-for-version": previousMinor,
    "tls-cipher-suites": eachPart(knownIn("cipherSuites")),
    "tls-min-version": knownIn("tlsVersions"),
};

/** Some flag values have the right type but would stop the component from starting. These checks reject them. */
const checks: Readonly<Record<FlagKey, Checks>> = {
    apiServerExtraArgs: {
        ...common,
        ...forAll(["enable-admission-plugins", "disable-admission-plugins"], eachPart(knownIn("admissionPlugins"))),
        ...forAll(["max-requests-inflight", "max-mutating-requests-inflight", "min-request-timeout"], range(0)),
        ...forAll(["livez-grace-period", "request-timeout", "shutdown-delay-duration"], range("0s")),
        "authorization-mode": eachPart(among("Node", "RBAC", "Webhook", "ABAC", "AlwaysDeny", "AlwaysAllow")),
        "goaway-chance": range(0, 0.02),
        "oidc-issuer-url": textThat(
            (url) => /^https:\/\/[^/@?#\s]+(\/[^?#]*)?$/i.test(url),
            "must be an https:// URL with no credentials, query or fragment",
        ),
        "service-node-port-range": textThat(isPortRange, "is not a range of ports; for example 30000-32767"),
        "storage-backend": among("etcd3"),
    },
    controllerManagerExtraArgs: {
        ...common,
        "cloud-provider": among("external"),
        controllers: eachPart(knownIn("controllers"), /^(-|\*$)/),
    },
    schedulerExtraArgs: common,
    etcdExtraArgs: {
        "auto-compaction-mode": among("periodic", "revision"),
        "tls-min-version": among("TLS1.2", "TLS1.3"),
        "tls-max-version": among("TLS1.2", "TLS1.3"),
    },
    kubeletExtraArgs: {
        ...common,
        "cloud-provider": among("external"),
        "node-labels": nodeLabelsProblem,
    },
};

/**
 * Validates one of a component's flags as the component would. The caller prefixes the returned error with the flag
 * name.
 */
export function flagProblem(key: FlagKey, flag: string, flags: ExtraArgs, version: string): string | undefined {
    const kind = tableOf(key, version).get(flag);
    const values = [flags[flag] ?? []].flat();
    if (kind === undefined) {
        return unknownFlag(key, flag, version);
    }
    if (values.length === 0) {
        return " has an empty list; give a value, or leave it out";
    }
    const problem = allProblems(values, (text) => {
        const value = parseFlag(kind, text);
        // Reject control characters: a line break would inject a setting into the systemd unit of external etcd.
        return /\p{Cc}/u.test(text)
            ? `: ${quoted(text)} contains a line break or another control character; remove it`
            : (typeProblem(kind, value, text) ?? checks[key][flag]?.(value, version));
    });
    if (problem !== undefined || flag !== "feature-gates") {
        return problem ?? (key === "kubeletExtraArgs" ? fieldProblem(flag, values, version) : undefined);
    }
    // Strip the "kube:" prefix from gates written as "kube:Name=true". Kubernetes accepts the prefix only if every gate
    // in the flag has it.
    const gates = commaSeparated(values);
    const hasPrefix = componentNames[key].startsWith("kube-") && gates.every((gate) => /^\s*kube:/.test(gate));
    return gateFlagProblem(hasPrefix ? gates.map((gate) => gate.replace("kube:", "")) : gates, {
        version,
        table: key === "etcdExtraArgs" ? "etcdGates" : "gates",
        isEmulated: "emulated-version" in flags || "min-compatibility-version" in flags,
    });
}

function unknownFlag(key: FlagKey, flag: string, version: string): string {
    if (flag.startsWith("-")) {
        return ` starts with a dash; write ${flag.replace(/^-+/, "")}`;
    }
    const hint = didYouMean(flag, [...tableOf(key, version).keys()], "see its command-line reference");
    return otherVersionProblem(key, flag, version) ?? ` is not a flag of ${componentNames[key]}; ${hint}`;
}

/** Applies `check` to each item of a comma-separated value, after removing any text that matches `ignored`. */
function eachPart(check: Check, ignored = /^$/): Check {
    return (value, version) =>
        check(
            commaSeparated(texts(value)).map((part) => part.replace(ignored, "")),
            version,
        );
}

/** Gives a kubelet flag the checks of the field that it overrides. */
function fieldProblem(flag: string, values: readonly string[], version: string): string | undefined {
    const { field = "", kind, value = null } = flagField(flag, values, version) ?? {};
    const separator = separatorOf(flag);
    const pairs = kind === "textMap" ? commaSeparated(values) : [];
    if (pairs.some((pair) => !pair.includes(separator))) {
        const meant = pairs.map((pair) => (/[<>=:]/.test(pair) ? pair : `${pair}=VALUE`).replace(/[<>=:]+/, separator));
        return `: ${quoted(pairs.join())} lacks "${separator}" between a name and its value; write ${quoted(meant.join())}`;
    }
    return kubeletChecks[field]?.(value, version);
}

function texts(value: Json): string[] {
    return typeof value === "string" ? [value] : [];
}

/** Whether the text is a port or a port range: "30000", "30000-32767" or "30000+100". */
function isPortRange(text: string): boolean {
    const [, first, sign = "+", second = "0"] = /^(\d+)(?:([-+])(\d+))?$/.exec(text.trim()) ?? [];
    const last = Number(second) + (sign === "+" ? Number(first) : 0);
    return Number(first) <= last && last <= 65535;
}
