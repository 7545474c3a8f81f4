import { quantityOf } from "../values/goSyntax";
import { type Combination, type FieldReader, needs, validGates } from "./combinations";
import { gateReader } from "./featureGates";

/** Rules that reject combinations of settings with which the kubelet cannot start. */
export const kubeletCombinations: readonly Combination[] = [
    validGates,
    imageThresholds,
    softEviction,
    staticCpuPolicy,
    needs(["memoryManagerPolicy", "Static"], "reservedMemory"),
    ...["system", "kube"].flatMap((owner): Combination[] => [
        needs(["enforceNodeAllocatable", `${owner}-reserved`], `${owner}ReservedCgroup`),
        needs(["enforceNodeAllocatable", `${owner}-reserved-compressible`], `${owner}ReservedCgroup`),
        (fields) =>
            fields.has("reservedSystemCPUs") &&
            fields.has(`${owner}ReservedCgroup`) &&
            `reservedSystemCPUs and ${owner}ReservedCgroup are mutually exclusive; keep one of them`,
    ]),
    (fields) =>
        fields.list("enforceNodeAllocatable").includes("none") &&
        fields.list("enforceNodeAllocatable").length > 1 &&
        "enforceNodeAllocatable: the value none cannot be combined with other entries",
    (fields) =>
        fields.value("cgroupsPerQOS") === false &&
        (fields.value("enforceNodeAllocatable") === undefined ||
            fields.list("enforceNodeAllocatable").some((entry) => entry !== "none")) &&
        "cgroupsPerQOS: can be false only if enforceNodeAllocatable is [] or [none]",
    (fields) =>
        fields.has("systemCgroups") && !fields.has("cgroupRoot") && "systemCgroups requires cgroupRoot to be set",
    (fields) =>
        fields.seconds("shutdownGracePeriodCriticalPods") > fields.seconds("shutdownGracePeriod") &&
        "shutdownGracePeriodCriticalPods must not exceed shutdownGracePeriod; raise shutdownGracePeriod",
    (fields) =>
        fields.has("shutdownGracePeriodByPodPriority") &&
        fields.seconds("shutdownGracePeriod") > 0 &&
        "shutdownGracePeriodByPodPriority and shutdownGracePeriod are mutually exclusive; keep one of them",
    (fields) =>
        fields.seconds("imageMaximumGCAge", Infinity) <= fields.seconds("imageMinimumGCAge", 120) &&
        "imageMaximumGCAge must be longer than imageMinimumGCAge, which defaults to 2m",
    (fields) =>
        fields.has("serializeImagePulls") &&
        Number(fields.value("maxParallelImagePulls")) > 1 &&
        "maxParallelImagePulls above 1 needs serializeImagePulls: false",
    (fields) =>
        fields.has("enableSystemLogQuery") &&
        fields.value("enableSystemLogHandler") === false &&
        "enableSystemLogQuery needs enableSystemLogHandler: true",
    (fields) =>
        fields.has("preloadedImagesVerificationAllowlist") &&
        fields.value("imagePullCredentialsVerificationPolicy") !== "NeverVerifyAllowlistedImages" &&
        "preloadedImagesVerificationAllowlist needs imagePullCredentialsVerificationPolicy: NeverVerifyAllowlistedImages",
    gated(
        "cpuCFSQuotaPeriod",
        "CustomCPUCFSQuotaPeriod",
        (fields, field) => Math.abs(fields.seconds(field, 0.1) - 0.1) > 1e-10,
    ),
    gated("defaultPodSysctls", "DefaultPodSysctls"),
    gated("enableSystemLogQuery", "NodeLogQuery"),
    gated("memoryReservationPolicy", "MemoryQoS", (fields, field) => fields.value(field) === "TieredReservation"),
];

/** Builds a rule that rejects a field if the feature gate that it needs is disabled. */
function gated(
    field: string,
    gate: string,
    isUsed = (fields: FieldReader, name: string) => fields.has(name),
): Combination {
    return (fields, version) =>
        isUsed(fields, field) &&
        gateReader(fields.map("featureGates"), version)(gate) === false &&
        `${field} needs featureGates: {${gate}: true}`;
}

function imageThresholds(fields: FieldReader): string | false {
    const low = Number(fields.value("imageGCLowThresholdPercent") ?? 80);
    const high = Number(fields.value("imageGCHighThresholdPercent") ?? 85);
    return low >= high && `imageGCLowThresholdPercent ${low} must be below imageGCHighThresholdPercent ${high}`;
}

function softEviction(fields: FieldReader): string | false {
    // Find a soft eviction threshold without a grace period. Skip 0% and 100%, which disable the threshold.
    const [signal] =
        Object.entries(fields.map("evictionSoft")).find(
            ([name, value]) => value !== "0%" && value !== "100%" && !(name in fields.map("evictionSoftGracePeriod")),
        ) ?? [];
    return signal !== undefined && `evictionSoft: ${signal} needs an entry in evictionSoftGracePeriod`;
}

function staticCpuPolicy(fields: FieldReader): string | false {
    const reserved = ["kubeReserved.cpu", "systemReserved.cpu"].map((field) => fields.value(field));
    return (
        fields.value("cpuManagerPolicy") === "static" &&
        !fields.has("reservedSystemCPUs") &&
        !reserved.some((cpu) => typeof cpu === "string" && quantityOf(cpu) > 0) &&
        "cpuManagerPolicy: static needs reserved CPU; set reservedSystemCPUs, kubeReserved.cpu or systemReserved.cpu"
    );
}
