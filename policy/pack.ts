import { PolicyPack, type ResourceValidationPolicy, type StackValidation } from "@pulumi/policy";
import { apiServerOf, clusterType } from "./apiServer";
import type { Rule, Settings } from "./resource";
import { rules } from "./rules";

const defaultDays = 90;
const daysSchema = { properties: { days: { type: "integer" as const, minimum: 0, default: defaultDays } } };

/** The names of the Pulumi resources whose API server settings have been checked in this run. */
const checkedDocuments = new Set<string>();

new PolicyPack("kubeadm-policy", { policies: rules.map(policyOf) });

function policyOf(rule: Rule): ResourceValidationPolicy {
    const { name, description, enforcementLevel, problems, checksApiServer = false } = rule;
    return {
        name,
        description,
        enforcementLevel,
        ...(name === "kubernetes-end-of-life" ? { configSchema: daysSchema } : {}),
        ...(checksApiServer ? { validateStack: checkRemainingClusters(rule) } : {}),
        validateResource: (resource, reportViolation) => {
            if (checksApiServer && apiServerOf(resource) !== undefined) {
                checkedDocuments.add(resource.name);
            }
            for (const problem of problems(resource, settingsOf(resource.getConfig()))) {
                reportViolation(problem);
            }
        },
    };
}

/**
 * Checks the API server settings of new clusters. Rules normally read these settings from kubeadm's
 * ClusterConfiguration, which is unknown until the machines exist. This check reads them from the KubeadmCluster's
 * outputs instead, so that a violation stops `pulumi up` before any machine is created.
 */
function checkRemainingClusters({ problems }: Rule): StackValidation {
    return (stack, reportViolation) => {
        for (const resource of stack.resources) {
            if (resource.type === clusterType && !checkedDocuments.has(`${resource.name}-cluster-configuration`)) {
                for (const problem of problems(resource, settingsOf(stack.getConfig()))) {
                    reportViolation(problem, resource.urn);
                }
            }
        }
    };
}

function settingsOf({ days = defaultDays }: { days?: number }): Settings {
    return { now: new Date(), days };
}
