import assert from "node:assert/strict";
import {
    simulatePermissions,
    permissionProblems,
    permissionsOf,
    type PermissionCheck,
    uncheckedPermissions,
} from "../../../../components/platforms/aws/permissions";
import { awsResults, existingBastion, zones } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";
import { mockPulumi } from "../../../support/mockPulumi";

const simulate = "aws:iam/getPrincipalPolicySimulation:getPrincipalPolicySimulation";
const always = ["ec2/instance", "ec2/securityGroup", "lb/loadBalancer", "lb/listener", "lb/targetGroup"];
const last = ["route53/zone", "iam/role", "iam/instanceProfile"];
const ownVpc = ["ec2/vpc", "ec2/subnet", "ec2/internetGateway", "ec2/natGateway", "ec2/routeTable"];
const existingVpc = {
    awsVpc: {
        id: "vpc-1a",
        privateSubnets: ["subnet-1a", "subnet-1b", "subnet-1c"],
        publicSubnets: ["subnet-2a", "subnet-2b", "subnet-2c"],
    },
};

describe("the permissions that a cluster needs", () => {
    const cases: { title: string; given: Record<string, unknown>; expected: string[] }[] = [
        { title: "with a new VPC", given: {}, expected: [...always, ...last, ...ownVpc, "ec2/eip"] },
        { title: "in an existing VPC", given: existingVpc, expected: [...always, ...last, "ec2/eip"] },
        {
            title: "behind an existing bastion",
            given: { ...existingVpc, ...existingBastion },
            expected: [...always, ...last],
        },
        {
            title: "with external etcd",
            given: { ...existingVpc, etcd: "external" },
            expected: [...always, ...last, "ec2/eip", "ec2/networkInterface"],
        },
        {
            title: "with an addon that calls the AWS API",
            given: { ...existingVpc, awsAddons: ["ebs-csi"] },
            expected: [...always, ...last, "ec2/eip", "iam/rolePolicy"],
        },
        {
            title: "with an autoscaling pool",
            given: { ...existingVpc, workerPools: { batch: { autoscaling: { min: 0, max: 3 } } } },
            expected: [
                ...always,
                ...last,
                "ec2/eip",
                "iam/rolePolicy",
                "ssm/parameter",
                "ec2/launchTemplate",
                "autoscaling/group",
            ],
        },
    ];

    for (const { title, given, expected } of cases) {
        it(`cover the expected resource types ${title}`, () => {
            const types = new Set(permissionsOf(aws(given)).map(({ type }) => type));

            assert.deepEqual([...types].sort(), expected.map((type) => `aws:${type}`).sort());
        });
    }

    it("include only write actions, each listed once per resource", () => {
        const all = permissionsOf(aws({ workerPools: { batch: { autoscaling: { min: 0, max: 3 } } } }));
        const actions = all.flatMap((each) => each.actions);

        assert.deepEqual(
            actions.filter(
                (action) => !/^[a-z0-9]+:[A-Z][A-Za-z]+$/.test(action) || /:(Describe|Get|List)/.test(action),
            ),
            [],
        );
        const asked = all.flatMap((each) => each.actions.map((action) => `${action} ${each.example}`));
        assert.equal(new Set(asked).size, asked.length);
    });

    it("include ec2:CreateTags for every tagged EC2 resource type", () => {
        const workerPools = { batch: { autoscaling: { min: 0, max: 3 } } };

        const tagged = permissionsOf(aws({ etcd: "external", workerPools }))
            .filter(({ actions }) => actions.includes("ec2:CreateTags"))
            .map(({ example }) => /([\w-]+)\//.exec(example)?.[1]);

        assert.equal(
            tagged.join(" "),
            "instance volume security-group network-interface vpc subnet internet-gateway natgateway route-table " +
                "elastic-ip launch-template",
        );
    });

    it("include actions for updates, each with the resource that AWS checks it against", () => {
        const all = permissionsOf(aws({ awsMachines: { worker: { spot: true } } }));
        const exampleOf = (action: string) => all.find(({ actions }) => actions.includes(action))?.example;

        assert.deepEqual(
            ["ec2:ModifyVolume", "ec2:CancelSpotInstanceRequests", "ec2:ModifySecurityGroupRules"].map(exampleOf),
            [
                "ec2:REGION:ACCOUNT:volume/vol-0123456789abcdef0",
                "ec2:REGION:ACCOUNT:spot-instances-request/sir-01234567",
                "ec2:REGION:ACCOUNT:security-group/sg-0123456789abcdef0",
            ],
        );
    });

    it("include the action needed to terminate a pool's instances", () => {
        const all = permissionsOf(aws({ workerPools: { batch: { autoscaling: { min: 0, max: 3 } } } }));
        const group = all.find(({ type }) => type === "aws:autoscaling/group");

        assert.ok(group?.actions.includes("autoscaling:SetInstanceProtection"));
    });

    it("include no spot actions if there are no spot instances", () => {
        const actions = permissionsOf(aws()).flatMap((each) => each.actions);

        assert.deepEqual(
            actions.filter((action) => action.includes("Spot")),
            [],
        );
    });

    it("belong to the same service as their example resource", () => {
        const all = permissionsOf(aws({ workerPools: { batch: { autoscaling: { min: 0, max: 3 } } } }));

        assert.deepEqual(
            all.filter(({ example, actions }) => actions.some((each) => each.split(":")[0] !== example.split(":")[0])),
            [],
        );
    });
});

describe("the IAM permission check", () => {
    it("simulates the session's role against example ARNs of the planned resources", async () => {
        const asked: Record<string, unknown>[] = [];
        await mockPulumi({
            results: awsResults({
                [simulate]: (inputs) => {
                    asked.push(inputs);
                    return { results: [] };
                },
            }),
        });

        const seen = await simulatePermissions(aws(existingVpc));

        assert.deepEqual(seen, {
            caller: "arn:aws:iam::111122223333:role/deployer",
            refused: [],
            unclear: { actions: [], keys: [] },
        });
        assert.deepEqual(asked.flatMap(({ resourceArns }) => resourceArns ?? []).sort(), [
            "arn:aws:ec2:eu-central-1:111122223333:elastic-ip/eipalloc-0123456789abcdef0",
            "arn:aws:ec2:eu-central-1:111122223333:instance/i-0123456789abcdef0",
            "arn:aws:ec2:eu-central-1:111122223333:security-group/sg-0123456789abcdef0",
            "arn:aws:ec2:eu-central-1:111122223333:volume/vol-0123456789abcdef0",
            "arn:aws:elasticloadbalancing:eu-central-1:111122223333:listener/net/machines-api-0123456/0123456789abcdef/0123456789abcdef",
            "arn:aws:elasticloadbalancing:eu-central-1:111122223333:loadbalancer/net/machines-api-0123456/0123456789abcdef",
            "arn:aws:elasticloadbalancing:eu-central-1:111122223333:targetgroup/machines-api-0123456/0123456789abcdef",
            "arn:aws:iam::111122223333:instance-profile/machines-control-plane-0123456",
            "arn:aws:iam::111122223333:role/machines-control-plane-0123456",
            "arn:aws:route53:::hostedzone/Z0123456789ABCDEFGHIJ",
        ]);
        assert.deepEqual(
            new Set(asked.map(({ policySourceArn }) => policySourceArn)),
            new Set(["arn:aws:iam::111122223333:role/deployer"]),
        );
        const [first] = asked;
        assert.deepEqual(first?.contexts, [
            { key: "aws:RequestedRegion", type: "string", values: ["eu-central-1"] },
            { key: "iam:PassedToService", type: "string", values: ["ec2.amazonaws.com"] },
        ]);
    });

    it("uses the real name of an Auto Scaling group, so that a policy may be limited to it", async () => {
        const arns: string[] = [];
        await mockPulumi({
            results: awsResults({
                [simulate]: ({ resourceArns }) => {
                    arns.push(String(resourceArns));
                    return { results: [] };
                },
            }),
        });
        const workerPools = { batch: { autoscaling: { min: 0, max: 3 } } };

        await simulatePermissions(aws({ clusterName: "prod", workerPools }));

        assert.deepEqual(arns.join("\n").match(/(?<=autoScalingGroupName\/).*/g), ["prod-batch"]);
    });

    it("simulates global services in us-east-1, where their requests are sent", async () => {
        const regions: Record<string, unknown> = {};
        await mockPulumi({
            results: awsResults({
                [simulate]: ({ actionNames, contexts }) => {
                    const [{ values }] = contexts as [{ values: string[] }];
                    (actionNames as string[]).forEach((action) => (regions[action.split(":")[0] ?? ""] = values));
                    return { results: [] };
                },
            }),
        });

        await simulatePermissions(aws());

        assert.deepEqual(regions, {
            ec2: ["eu-central-1"],
            elasticloadbalancing: ["eu-central-1"],
            iam: ["us-east-1"],
            route53: ["us-east-1"],
        });
    });

    it("distinguishes denied actions from those that depend on unknown condition keys", async () => {
        await mockPulumi({
            results: awsResults({ [simulate]: (inputs) => ({ results: decide(inputs) }) }),
        });

        const seen = await simulatePermissions(aws(existingVpc));

        assert.deepEqual(permissionProblems(seen), [
            "aws:ec2/instance: arn:aws:iam::111122223333:role/deployer is not allowed to call ec2:TerminateInstances; " +
                "grant these permissions, or use other credentials",
            "aws:iam/role: arn:aws:iam::111122223333:role/deployer is not allowed to call iam:CreateRole, iam:PassRole; " +
                "grant these permissions, or use other credentials",
        ]);
        assert.equal(
            uncheckedPermissions(seen),
            "could not check permissions that depend on the IAM condition keys aws:RequestTag/team; make sure that you may call ec2:RunInstances",
        );
    });

    it("only warns, in one line, if the caller may not use the policy simulator", async () => {
        const refused = () => {
            // The user sees only the message of the engine's error.
            throw Object.assign(new Error(), { details: "AccessDenied:\n  iam:SimulatePrincipalPolicy" });
        };
        await mockPulumi({ results: awsResults({ [simulate]: refused }) });

        const seen = await simulatePermissions(aws());

        assert.deepEqual(permissionProblems(seen), []);
        assert.equal(
            uncheckedPermissions(seen),
            "could not check IAM permissions: AccessDenied: iam:SimulatePrincipalPolicy",
        );
    });

    it("ignores a simulator that denies an action that every preview calls", async () => {
        const denyAll = ({ actionNames }: Record<string, unknown>) => ({
            results: (actionNames as string[]).map((actionName) => ({
                actionName,
                allowed: false,
                missingContextKeys: [],
            })),
        });
        await mockPulumi({ results: awsResults({ [simulate]: denyAll }) });

        const seen = await simulatePermissions(aws());

        assert.deepEqual(permissionProblems(seen), []);
        assert.equal(
            uncheckedPermissions(seen),
            "could not check IAM permissions: the IAM policy simulator is unreliable in this account: it denies ec2:DescribeAvailabilityZones, " +
                "although arn:aws:iam::111122223333:role/deployer has that permission",
        );
    });

    it("reports nothing if the caller has all permissions", () => {
        const seen: PermissionCheck = { caller: "arn", refused: [], unclear: { actions: [], keys: [] } };

        assert.equal(uncheckedPermissions(seen), undefined);
    });
});

function decide({ actionNames, resourceArns }: Record<string, unknown>): Record<string, unknown>[] {
    const denied = ["ec2:RunInstances", "ec2:TerminateInstances", "iam:CreateRole", "iam:PassRole"];
    return (actionNames as string[]).map((actionName) => ({
        actionName,
        allowed: !denied.includes(actionName),
        // Like AWS, report missing context keys only if the request names no resource.
        missingContextKeys:
            resourceArns === undefined && actionName === "ec2:RunInstances" ? ["aws:RequestTag/team"] : [],
    }));
}

function aws(given: Record<string, unknown> = {}) {
    return configOf({ platform: "aws", awsZones: zones, awsAllowedCidrs: ["203.0.113.7/32"], ...given });
}
