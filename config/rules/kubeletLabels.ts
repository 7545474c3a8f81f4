import { keyProblem, valueProblem } from "../../base/names";
import { pairsOf } from "../values/goSyntax";
import { type Check, firstProblem } from "./checks";

const kubernetesDomains = /^([^/]+\.)?(kubernetes|k8s)\.io\//;
const kubeletDomains = /^([a-z0-9.-]+\.)?(node|kubelet)\.kubernetes\.io\//;

/** The kubernetes.io labels that a kubelet is allowed to set on its own Node. */
const wellKnownLabels = [
    /^kubernetes\.io\/(hostname|arch|os)$/,
    /^beta\.kubernetes\.io\/(instance-type|arch|os)$/,
    /^(topology|failure-domain\.beta)\.kubernetes\.io\/(region|zone)$/,
];

/**
 * Whether a label is in the reserved domains kubernetes.io or k8s.io. Subdomains that kubelets may use, such as
 * node.kubernetes.io, do not count.
 */
export function isReservedLabel(key: string): boolean {
    return kubernetesDomains.test(key) && !kubeletDomains.test(key);
}

/**
 * Validates the flag `node-labels`. The kubelet exits if given a label that it is not allowed to set, such as a node
 * role.
 */
export const nodeLabelsProblem: Check = (flag) => {
    const problem = firstProblem(pairsOf(typeof flag === "string" ? [flag] : []), ([key, value]) =>
        isReservedLabel(key) && !wellKnownLabels.some((label) => label.test(key))
            ? `a kubelet may not set ${key}; use controlPlaneLabels, workerLabels, or the labels of a pool or node`
            : (keyProblem(key) ?? valueProblem(value)),
    );
    return problem === undefined ? undefined : `: ${problem}`;
};
