import { posix } from "node:path";
import { goFloat, quantityOf, secondsOf } from "../values/goSyntax";
import { isMap, type Json, quoted } from "../values/readers";
import { allProblems, among, type Check, type Checks, forAll, knownIn, previousMinor, range, textThat } from "./checks";

const quantity = "is not a quantity of 0 or more; for example 500m, 500Mi or 1G";
const threshold = "is neither a positive quantity nor a percentage; for example 500Mi or 10%";
const signals = knownIn("evictionSignals");

/** Range and format checks for KubeletConfiguration fields. Types are checked separately. */
export const kubeletChecks: Checks = {
    "authorization.mode": required("Webhook", "any authenticated user could run commands in all pods"),
    enableServer: required(true, "kubelet health checks and pod logs would stop working"),
    rotateCertificates: required(true, "kubelet client certificates would expire after a year"),
    runOnce: required(false, "the kubelet would exit"),

    configMapAndSecretChangeDetectionStrategy: among("Get", "Cache", "Watch"),
    cpuManagerPolicy: among("none", "static"),
    enforceNodeAllocatable: among(
        "pods",
        "none",
        "system-reserved",
        "system-reserved-compressible",
        "kube-reserved",
        "kube-reserved-compressible",
    ),
    hairpinMode: among("promiscuous-bridge", "hairpin-veth", "none"),
    imagePullCredentialsVerificationPolicy: among(
        "NeverVerify",
        "NeverVerifyPreloadedImages",
        "NeverVerifyAllowlistedImages",
        "AlwaysVerify",
    ),
    "logging.format": among("text", "json"),
    memoryManagerPolicy: among("None", "Static"),
    memoryReservationPolicy: among("None", "TieredReservation"),
    "memorySwap.swapBehavior": among("NoSwap", "LimitedSwap"),
    showHiddenMetricsForVersion: previousMinor,
    tlsCipherSuites: knownIn("cipherSuites"),
    tlsMinVersion: knownIn("tlsVersions"),
    topologyManagerPolicy: among("none", "best-effort", "restricted", "single-numa-node"),
    topologyManagerScope: among("container", "pod"),

    ...forAll(["eventBurst", "eventRecordQPS", "kubeAPIBurst", "kubeAPIQPS"], range(0)),
    ...forAll(["registryBurst", "registryPullQPS", "nodeLeaseDurationSeconds"], range(0)),
    ...forAll(["maxOpenFiles", "maxPods", "podsPerCore"], range(0)),
    ...forAll(["containerLogMaxWorkers", "maxParallelImagePulls"], range(1)),
    ...forAll(["imageGCHighThresholdPercent", "imageGCLowThresholdPercent"], range(0, 100)),
    ...forAll(["iptablesDropBit", "iptablesMasqueradeBit"], range(0, 31)),
    containerLogMaxFiles: range(2),
    containerLogMonitorInterval: range("3s"),
    cpuCFSQuotaPeriod: range("1ms", "1s"),
    "crashLoopBackOff.maxContainerRestartPeriod": range("1s", "5m"),
    imageMaximumGCAge: range("0s"),
    memoryThrottlingFactor: numberThat((factor) => factor > 0 && factor <= 1, "must be above 0 and at most 1"),
    nodeStatusMaxImages: range(-1),
    oomScoreAdj: range(-1000, 1000),
    readOnlyPort: range(0, 65535),
    "tracing.samplingRatePerMillion": range(0, 1e6),
    "userNamespaces.idsPerPod": numberThat(
        (ids) => ids > 0 && ids < 2 ** 32 && ids % 65536 === 0,
        "must be a positive multiple of 65536 that fits into 32 bits",
    ),
    ...forAll(
        ["shutdownGracePeriod", "shutdownGracePeriodCriticalPods"],
        textThat((text) => secondsOf(text) === 0 || secondsOf(text) >= 1, "is too short; use either 0s or at least 1s"),
    ),

    containerLogMaxSize: textThat((text) => !Number.isNaN(quantityOf(text)), "is not a quantity; for example 10Mi"),
    ...forAll(
        ["kubeReserved", "systemReserved"],
        entries(among("cpu", "memory", "ephemeral-storage", "pid"), (text) => quantityOf(text) >= 0, quantity),
    ),
    ...forAll(
        ["evictionHard", "evictionSoft"],
        entries(signals, (text) => quantityOf(text) > 0 || (percentOf(text) >= 0 && percentOf(text) <= 100), threshold),
    ),
    evictionMinimumReclaim: entries(signals, (text) => quantityOf(text) >= 0 || percentOf(text) > 0, threshold),
    evictionSoftGracePeriod: entries(signals, (text) => secondsOf(text) >= 0, "is not a duration; for example 1m30s"),
    podLogsDir: textThat(
        (path) => /^\/\p{ASCII}*$/u.test(path) && posix.resolve(path) === path,
        "is not a normalized absolute path in ASCII; for example /var/log/pods",
    ),
    reservedSystemCPUs: textThat(
        (text) => text.split(",").every(isCpuRange),
        "is not a list of CPUs; use a list such as 0,2-3",
    ),
};

function required(needed: Json, otherwise: string): Check {
    return (value) =>
        value === needed
            ? undefined
            : `: with ${quoted(value)}, ${otherwise}; remove the field, or set it to ${quoted(needed)}`;
}

function numberThat(isValid: (value: number) => boolean, problem: string): Check {
    return (value) => (isValid(Number(value)) ? undefined : `: ${quoted(value)} ${problem}`);
}

/** Builds a check for a map of strings: `checkName` validates each key, and `isValid` validates each value. */
function entries(checkName: Check, isValid: (text: string) => boolean, problem: string): Check {
    return (map, version) =>
        allProblems(
            Object.entries(isMap(map) ? map : {}),
            ([name, value]) =>
                checkName(name, version) ??
                (typeof value === "string" && isValid(value) ? undefined : `: ${name}: ${quoted(value)} ${problem}`),
        );
}

function percentOf(text: string): number {
    return text.endsWith("%") ? goFloat(text.replace(/%+$/, "")) : NaN;
}

function isCpuRange(text: string): boolean {
    const [, first, last = first] = /^(\d+)(?:-(\d+))?$/.exec(text) ?? [];
    return Number(first) <= Number(last);
}
