import * as iam from "@pulumi/aws/iam";
import type * as pulumi from "@pulumi/pulumi";
import type { AwsAddon } from "./settings";
import {
    type CloudControllerArgs,
    cloudControllerKubeletArgs,
    cloudControllerManifest,
    cloudControllerPolicy,
} from "./cloudController";
import { ebsManifest, ebsPolicy } from "./ebs";
import type { EbsArgs } from "./ebsPods";
import { ecrCredentialProvider, ecrPolicy } from "./ecr";
import type { AwsIam } from "./iam";
import type { Platform } from "../platform";

/** The manifests, kubelet settings and IAM policies of the enabled AWS addons. */
export interface AwsAddons
    extends Required<Pick<Platform, "kubeletArgs" | "addons">>, Pick<Platform, "credentialProvider"> {
    /** IAM policies by addon name: `controlPlanePolicies` for control planes only, `nodePolicies` for all nodes. */
    readonly controlPlanePolicies: Readonly<Record<string, string>>;
    readonly nodePolicies: Readonly<Record<string, string>>;
}

export function awsAddons(names: readonly AwsAddon[], args: CloudControllerArgs & EbsArgs): AwsAddons {
    const { clusterName } = args;
    const hasController = names.includes("cloud-controller");
    const hasEcr = names.includes("ecr");
    const hasEbs = names.includes("ebs-csi");
    return {
        kubeletArgs: hasController ? cloudControllerKubeletArgs : {},
        addons: {
            ...(hasController ? { "aws-cloud-controller": cloudControllerManifest(args) } : {}),
            ...(hasEbs ? { "aws-ebs-csi": ebsManifest(args) } : {}),
        },
        ...(hasEcr ? { credentialProvider: ecrCredentialProvider } : {}),
        controlPlanePolicies: {
            ...(hasController ? { "cloud-controller": cloudControllerPolicy } : {}),
            ...(hasEbs ? { "ebs-csi": ebsPolicy(clusterName) } : {}),
        },
        nodePolicies: hasEcr ? { ecr: ecrPolicy } : {},
    };
}

/**
 * Attaches the addons' IAM policies to the IAM roles of control planes and workers. Workers in autoscaling pools have a
 * different role, and get the policies from `AwsPools`.
 */
export function grant(
    name: string,
    { controlPlanePolicies, nodePolicies }: AwsAddons,
    roles: AwsIam,
    opts: pulumi.CustomResourceOptions,
): void {
    const wanted = [
        ["control-plane", roles.role("controlPlane"), { ...controlPlanePolicies, ...nodePolicies }],
        ["worker", roles.role("worker"), nodePolicies],
    ] as const;
    for (const [label, role, policies] of wanted) {
        for (const [addon, policy] of Object.entries(policies)) {
            new iam.RolePolicy(`${name}-${label}-${addon}`, { role, policy }, opts);
        }
    }
}
