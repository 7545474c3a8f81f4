import { getCallerIdentity } from "@pulumi/aws/getCallerIdentity";
import { getRegion } from "@pulumi/aws/getRegion";
import * as iam from "@pulumi/aws/iam";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { messageOf } from "../../../config/values/readers";
import { autoscalingPools } from "../../../config/pools";
import { ingressSpec } from "./ingressPlan";
import { nodeSpecs } from "./plan";
import { roleUploadFolder } from "./snapshots";

/** The IAM actions needed to create, update and delete the resources of one type. */
export interface Permissions {
    /** The Pulumi resource type, as shown in previews. */
    readonly type: string;
    /**
     * A sample ARN for the policy simulator, without the leading `arn:<partition>:`. REGION, ACCOUNT, CLUSTER and POOL
     * are placeholders.
     */
    readonly example: string;
    readonly actions: readonly string[];
}

/** The result of simulating the caller's IAM policies, or the reason why the simulation failed. */
export type PermissionCheck =
    | {
          readonly caller: string;
          /** The actions that the current AWS identity is not allowed to perform. */
          readonly refused: readonly Permissions[];
          /**
           * IAM actions that the policy simulator could not evaluate, and the condition keys whose values it lacked.
           */
          readonly unclear: { readonly actions: readonly string[]; readonly keys: readonly string[] };
      }
    | { readonly unknown: string };

/**
 * The write permissions that the cluster's resources need. A missing read permission is reported by the AWS provider
 * itself.
 */
export function permissionsOf(config: ClusterConfig): Permissions[] {
    const ownVpc = "cidr" in config.awsVpc;
    const ownBastion = config.awsBastion === undefined;
    const hasPools = autoscalingPools(config).length > 0;
    const ingress = ingressSpec(config);
    const hasPolicies = hasPools || config.awsAddons.length > 0 || roleUploadFolder(config) !== undefined;
    return [
        ec2(
            "instance",
            "instance/i-0123456789abcdef0",
            "RunInstances TerminateInstances ModifyInstanceAttribute CreateTags",
        ),
        // Needed to grow a root volume.
        ec2("instance", "volume/vol-0123456789abcdef0", "ModifyVolume CreateTags"),
        ...(nodeSpecs(config, {}).some(({ isSpot }) => isSpot) ? [spotRequest] : []),
        ec2(
            "securityGroup",
            "security-group/sg-0123456789abcdef0",
            "CreateSecurityGroup DeleteSecurityGroup AuthorizeSecurityGroupIngress AuthorizeSecurityGroupEgress " +
                "ModifySecurityGroupRules RevokeSecurityGroupIngress RevokeSecurityGroupEgress CreateTags",
        ),
        ...(config.etcd === "external" ? [networkInterface] : []),
        ...(ownVpc ? network : []),
        ...(ownVpc || ownBastion ? [addresses] : []),
        ...loadBalancer("machines-api"),
        ...(ingress === undefined ? [] : loadBalancer(ingress.isPublic ? "machines-apps-public" : "machines-apps")),
        ...names,
        ...roles,
        ...(hasPolicies ? [rolePolicies] : []),
        ...(hasPools ? pools : []),
        ...(ingress !== undefined && ingress.pools.length > 0 ? [poolAttachments] : []),
    ];
}

/** The permission to cancel a spot request, which the AWS provider does when it deletes a spot instance. */
const spotRequest = ec2("instance", "spot-instances-request/sir-01234567", "CancelSpotInstanceRequests");

const networkInterface = ec2(
    "networkInterface",
    "network-interface/eni-0123456789abcdef0",
    "CreateNetworkInterface DetachNetworkInterface DeleteNetworkInterface CreateTags",
);

const network = [
    ec2("vpc", "vpc/vpc-0123456789abcdef0", "CreateVpc ModifyVpcAttribute DeleteVpc CreateTags"),
    ec2("subnet", "subnet/subnet-0123456789abcdef0", "CreateSubnet DeleteSubnet CreateTags"),
    ec2(
        "internetGateway",
        "internet-gateway/igw-0123456789abcdef0",
        "CreateInternetGateway AttachInternetGateway DetachInternetGateway DeleteInternetGateway CreateTags",
    ),
    ec2("natGateway", "natgateway/nat-0123456789abcdef0", "CreateNatGateway DeleteNatGateway CreateTags"),
    ec2(
        "routeTable",
        "route-table/rtb-0123456789abcdef0",
        "CreateRouteTable CreateRoute AssociateRouteTable DisassociateRouteTable DeleteRoute DeleteRouteTable CreateTags",
    ),
];

const addresses = ec2(
    "eip",
    "elastic-ip/eipalloc-0123456789abcdef0",
    "AllocateAddress AssociateAddress DisassociateAddress ReleaseAddress CreateTags",
);

function loadBalancer(name: string): Permissions[] {
    const balancer = `net/${name}-0123456/0123456789abcdef`;
    return [
        need(
            "lb",
            "loadBalancer",
            `elasticloadbalancing:REGION:ACCOUNT:loadbalancer/${balancer}`,
            "CreateLoadBalancer ModifyLoadBalancerAttributes AddTags CreateListener DeleteLoadBalancer",
        ),
        need(
            "lb",
            "listener",
            `elasticloadbalancing:REGION:ACCOUNT:listener/${balancer}/0123456789abcdef`,
            "ModifyListenerAttributes DeleteListener",
        ),
        need(
            "lb",
            "targetGroup",
            `elasticloadbalancing:REGION:ACCOUNT:targetgroup/${name}-0123456/0123456789abcdef`,
            "CreateTargetGroup ModifyTargetGroupAttributes RegisterTargets DeregisterTargets DeleteTargetGroup",
        ),
    ];
}

const names = [
    need(
        "route53",
        "zone",
        "route53:::hostedzone/Z0123456789ABCDEFGHIJ",
        "CreateHostedZone ChangeTagsForResource ChangeResourceRecordSets DeleteHostedZone",
    ),
];

const role = "iam::ACCOUNT:role/machines-control-plane-0123456";
const roles = [
    need("iam", "role", role, "CreateRole TagRole PassRole DeleteRole"),
    need(
        "iam",
        "instanceProfile",
        "iam::ACCOUNT:instance-profile/machines-control-plane-0123456",
        "CreateInstanceProfile TagInstanceProfile AddRoleToInstanceProfile RemoveRoleFromInstanceProfile DeleteInstanceProfile",
    ),
];
const rolePolicies = need("iam", "rolePolicy", role, "PutRolePolicy DeleteRolePolicy");

const group =
    "autoscaling:REGION:ACCOUNT:autoScalingGroup:01234567-89ab-cdef-0123-456789abcdef:autoScalingGroupName/CLUSTER-POOL";
const poolAttachments = need(
    "autoscaling",
    "attachment",
    group,
    "AttachLoadBalancerTargetGroups DetachLoadBalancerTargetGroups",
);
const pools = [
    need(
        "ssm",
        "parameter",
        "ssm:REGION:ACCOUNT:parameter/pulumi-kubeadm/CLUSTER/join-token",
        "PutParameter AddTagsToResource DeleteParameter",
    ),
    ec2(
        "launchTemplate",
        "launch-template/lt-0123456789abcdef0",
        "CreateLaunchTemplate CreateLaunchTemplateVersion DeleteLaunchTemplate CreateTags",
    ),
    need(
        "autoscaling",
        "group",
        group,
        "CreateAutoScalingGroup UpdateAutoScalingGroup StartInstanceRefresh CancelInstanceRefresh SetInstanceProtection " +
            "DeleteAutoScalingGroup PutLifecycleHook DeleteLifecycleHook",
    ),
];

function ec2(type: string, example: string, actions: string): Permissions {
    return need("ec2", type, `ec2:REGION:ACCOUNT:${example}`, actions);
}

function need(module: string, type: string, example: string, actions: string): Permissions {
    const [service = ""] = example.split(":");
    return {
        type: `aws:${module}/${type}`,
        example,
        actions: actions.split(" ").map((action) => `${service}:${action}`),
    };
}

/**
 * Used to test the IAM policy simulator. The caller is known to have this permission, so a denial means that the
 * simulator is unreliable.
 */
const knownAllowedAction = "ec2:DescribeAvailabilityZones";

/** The value of `aws:RequestedRegion` in requests to global services (IAM, Route 53). */
const globalServiceRegion = "us-east-1";

/** Checks the caller's permissions with the IAM policy simulator, without performing any of the actions. */
export async function simulatePermissions(config: ClusterConfig): Promise<PermissionCheck> {
    try {
        const [{ arn, accountId }, { region }] = await Promise.all([getCallerIdentity({}), getRegion({})]);
        // Look up the IAM role behind an assumed-role session, because the policies to simulate belong to the role.
        const { issuerArn: caller } = await iam.getSessionContext({ arn });
        const [, partition = "aws"] = arn.split(":");
        const [pool] = autoscalingPools(config);
        const place = { REGION: region, ACCOUNT: accountId, CLUSTER: config.clusterName, POOL: pool?.name ?? "" };
        const denied = async (actions: readonly string[], resourceArns?: string[]) => {
            const isGlobal = actions.every((action) => /^(iam|route53):/.test(action));
            const { results } = await iam.getPrincipalPolicySimulation({
                policySourceArn: caller,
                actionNames: [...actions],
                ...(resourceArns === undefined ? {} : { resourceArns }),
                contexts: [
                    { key: "aws:RequestedRegion", type: "string", values: [isGlobal ? globalServiceRegion : region] },
                    { key: "iam:PassedToService", type: "string", values: ["ec2.amazonaws.com"] },
                ],
            });
            return results.filter(({ allowed }) => !allowed);
        };
        // First test the simulator with an action that is known to be allowed. Conditions in service control policies
        // can make it wrongly deny every action.
        if ((await denied([knownAllowedAction])).length > 0) {
            return {
                unknown: `the IAM policy simulator is unreliable in this account: it denies ${knownAllowedAction}, although ${caller} has that permission`,
            };
        }
        const answers = await Promise.all(
            permissionsOf(config).map(async (permissions) => {
                const resource = permissions.example.replace(/REGION|ACCOUNT|CLUSTER|POOL/g, (word) =>
                    fillPlaceholder(place, word),
                );
                const results = await denied(permissions.actions, [`arn:${partition}:${resource}`]);
                const actions = results.map(({ actionName }) => actionName);
                // A denial is unreliable if the simulator lacks the value of an IAM condition key. Ask again without a
                // resource ARN, because only then does the simulator report missing keys.
                const unsure = actions.length === 0 ? [] : await denied(actions);
                const unclear = unsure.filter(({ missingContextKeys }) => missingContextKeys.length > 0);
                return { permissions, actions, unclear };
            }),
        );
        const unclear = answers.flatMap((each) => each.unclear);
        const unclearActions = unclear.map(({ actionName }) => actionName);
        return {
            caller,
            refused: answers
                .map(({ permissions, actions }) => ({
                    ...permissions,
                    actions: actions.filter((action) => !unclearActions.includes(action)),
                }))
                .filter(({ actions }) => actions.length > 0),
            unclear: {
                actions: [...new Set(unclearActions)],
                keys: [...new Set(unclear.flatMap(({ missingContextKeys }) => missingContextKeys))],
            },
        };
    } catch (error) {
        return { unknown: messageOf(error).replace(/\s+/g, " ") };
    }
}

function fillPlaceholder(place: Readonly<Record<string, string>>, word: string): string {
    return place[word] ?? word;
}

/** Reports the permissions that the caller lacks, one line per resource type. */
export function permissionProblems(seen: PermissionCheck): string[] {
    return "unknown" in seen
        ? []
        : [
              ...new Set(
                  seen.refused.map(
                      ({ type, actions }) =>
                          `${type}: ${seen.caller} is not allowed to call ${actions.join(", ")}; grant these permissions, or use other credentials`,
                  ),
              ),
          ];
}

/** Describes the permissions that could not be checked; undefined if all were. */
export function uncheckedPermissions(seen: PermissionCheck): string | undefined {
    if ("unknown" in seen) {
        return `could not check IAM permissions: ${seen.unknown}`;
    }
    const { actions, keys } = seen.unclear;
    return actions.length === 0
        ? undefined
        : `could not check permissions that depend on the IAM condition keys ${keys.join(", ")}; make sure that you may call ${actions.join(", ")}`;
}
