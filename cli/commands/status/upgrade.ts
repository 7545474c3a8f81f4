import { partsOf } from "../../../base/software";
import { versionChangeProblems } from "../../../components/changes/updateRules";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { withDefaults } from "../../../config/defaults";
import { extraArgsRules } from "../../../config/rules/extraArgs";
import { kubeletRules, kubeProxyRules } from "../../../config/rules/fields";
import { kubeletExtraArgsRules } from "../../../config/rules/kubeletExtraArgs";
import { patchRules } from "../../../config/rules/patches";
import { compareVersions } from "../../../config/values/version";
import type { Finding } from "../../health/finding";
import type { Observation } from "../../health/observation";
import { memberOn } from "../../health/rules/etcd";
import type { Facts } from "../../stack/cluster";
import { type Described, versionOf } from "../../stack/described";

/** The problems that would block an upgrade to Kubernetes version `to`. General health is checked separately. */
export function upgradeFindings(to: string, facts: Facts, described: Described, seen: Observation): Finding[] {
    const from = versionOf(described);
    const { etcdMinimum } = partsOf(to);
    const oldEtcd = described.etcdMembers.flatMap((name) => {
        const { version = "" } = memberOn(name, seen) ?? {};
        return version !== "" && compareVersions(version, etcdMinimum) < 0
            ? `${name} runs etcd ${version}, but the upgrade requires at least etcd ${etcdMinimum}; run npm start to update etcd before you change kubernetesVersion`
            : [];
    });
    // The settings come from the stack outputs, which omit secrets, so validation can report false errors. Those occur
    // with the current Kubernetes version too. So report only the errors that are new with the target version.
    const withoutVersions = (text: string): string => text.replaceAll(/\b1\.\d+[\w.-]*/g, "");
    const known = settingProblems(facts, from).map(withoutVersions);
    const settings = settingProblems(facts, to).filter((text) => !known.includes(withoutVersions(text)));
    return [...versionChangeProblems(from, to), ...oldEtcd, ...new Set(settings)].map((text) => {
        const [problem = "", ...advice] = text.split("; ");
        const what = `the upgrade to ${to} would be refused: ${problem}`;
        const repair = advice.join("; ") || "change this setting before the upgrade, or in the same update";
        return { severity: "wrong", section: "risks", subject: "cluster", what, repair };
    });
}

function settingProblems(
    { clusterName, settings, poolKubelets = {}, kubeletFlags = {} }: Facts,
    kubernetesVersion: string,
): string[] {
    const config: ClusterConfig = { ...withDefaults(clusterName, { kubernetesVersion }), ...settings };
    return [
        ...[extraArgsRules, kubeletRules, kubeProxyRules, patchRules].flatMap((rule) => rule(config)),
        ...Object.values(poolKubelets).flatMap((kubelet) =>
            kubeletRules({ ...config, kubelet: kubelet as ClusterConfig["kubelet"] }),
        ),
        ...Object.values(kubeletFlags).flatMap((kubeletExtraArgs) =>
            kubeletExtraArgsRules({ ...config, kubeletExtraArgs }),
        ),
    ];
}
