import type { Described } from "../stack/described";
import { type Finding, severities } from "./finding";
import { observedNote, withManualAdvice } from "./observed";
import { addonRule } from "./rules/addons";
import { certificateRule } from "./rules/certificates";
import { driftRule } from "./rules/drift";
import { etcdRule } from "./rules/etcd";
import { installationRule } from "./rules/installation";
import { labelRule } from "./rules/labels";
import { lostMachineRule } from "./rules/lostMachines";
import { loadBalancerRule } from "./rules/loadBalancers";
import { machineRule } from "./rules/machines";
import { networkRule } from "./rules/network";
import { nodeRule } from "./rules/nodes";
import { objectRule } from "./rules/objects";
import { riskRule } from "./rules/risks";
import { rotationRule } from "./rules/rotation";
import { snapshotRule } from "./rules/snapshots";
import { softwareRule } from "./rules/software";
import { virtualAddressRule } from "./rules/virtualAddress";
import type { Limits, Rule } from "./rules/rule";
import type { Observation } from "./observation";

const rules: readonly Rule[] = [
    nodeRule,
    addonRule,
    networkRule,
    machineRule,
    etcdRule,
    snapshotRule,
    loadBalancerRule,
    virtualAddressRule,
    certificateRule,
    rotationRule,
    driftRule,
    installationRule,
    labelRule,
    objectRule,
    riskRule,
    softwareRule,
];

/** Rules that check what pulumi-kubeadm installs. Skipped for a cluster that it only observes (`adoption: observe`). */
const managedOnly: readonly Rule[] = [driftRule, installationRule, labelRule, objectRule, softwareRule];

/** Runs all health rules and returns their findings, the most severe first. */
export function checkHealth(described: Described, seen: Observation, limits: Limits): Finding[] {
    const findings = (described.isObserved ? checkObserved : checkManaged)(described, seen, limits);
    return severities.flatMap((severity) => findings.filter((finding) => finding.severity === severity));
}

function checkObserved(described: Described, seen: Observation, limits: Limits): Finding[] {
    const findings = rules
        .filter((rule) => !managedOnly.includes(rule))
        .flatMap((rule) => rule(described, seen, limits));
    return [observedNote, ...findings.map(withManualAdvice)];
}

function checkManaged(described: Described, seen: Observation, limits: Limits): Finding[] {
    const lost = lostMachineRule(described, seen, limits);
    const all = [
        ...lost,
        ...rules
            .flatMap((rule) => rule(described, seen, limits))
            .filter(({ subject, fixes }) => fixes === undefined || !lost.some((each) => each.subject === subject)),
    ];
    const obstacle = all.find(({ preventsRepair }) => preventsRepair);
    return obstacle === undefined ? all : all.map((finding) => withoutUnsafeFixes(finding, obstacle));
}

/**
 * Drops a finding's automatic fixes if they would reapply the stack's configuration.
 * @param obstacle The problem that makes reapplying unsafe, such as an outdated Pulumi state with old settings.
 */
function withoutUnsafeFixes(finding: Finding, obstacle: Finding): Finding {
    const { fixes = [], ...rest } = finding;
    return fixes.every(({ kind }) => kind !== "step" && kind !== "node")
        ? finding
        : { ...rest, repair: `fix another problem first (${obstacle.subject}: ${obstacle.what})` };
}
