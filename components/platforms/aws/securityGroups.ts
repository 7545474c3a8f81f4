import * as ec2 from "@pulumi/aws/ec2";
import * as vpc from "@pulumi/aws/vpc";
import * as pulumi from "@pulumi/pulumi";
import { type Group, groupsOf, type Rule, type RuleArgs, rulesOf } from "./securityRules";
import { named, type Tags } from "./tags";

type Source = { readonly referencedSecurityGroupId: pulumi.Input<string> } | { readonly cidrIpv4: string };

export interface AwsSecurityGroupsArgs extends RuleArgs {
    readonly vpcId: pulumi.Input<string>;
    /** The CIDRs from which users may connect: the config key `awsAllowedCidrs`. */
    readonly allowedCidrs: readonly string[];
    readonly tags: Tags;
}

/** The cluster's security groups. Each rule becomes separate ingress and egress resources. */
export class AwsSecurityGroups extends pulumi.ComponentResource {
    private readonly ids = new Map<Group, pulumi.Output<string>>();

    constructor(name: string, args: AwsSecurityGroupsArgs, opts: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:AwsSecurityGroups", name, {}, opts);
        for (const group of groupsOf(args)) {
            const label = kebab(group);
            const isNode = group === "controlPlane" || group === "worker";
            const made = new ec2.SecurityGroup(
                `${name}-${label}`,
                {
                    vpcId: args.vpcId,
                    description: `${label} of a Kubernetes cluster`,
                    // Kubernetes' AWS controllers expect exactly one security group with the cluster tag on each node.
                    tags: { ...named(args.tags, label), ...(isNode ? args.tags.forControllers : {}) },
                },
                { parent: this },
            );
            this.ids.set(group, made.id);
        }
        const rules = rulesOf(args);
        const unbounded = rules.filter(({ to }) => to === "anybody").map(({ from }) => from);
        for (const rule of rules) {
            this.ingress(name, rule, args);
            const isTheirs = rule.from === "bastion" && args.bastion !== undefined;
            if (!isTheirs && (rule.to === "anybody" || !unbounded.includes(rule.from))) {
                this.egress(name, rule);
            }
        }
        this.registerOutputs();
    }

    /** The id of a security group. Throws if this cluster does not have that group. */
    id(group: Group): pulumi.Output<string> {
        const id = this.ids.get(group);
        if (id === undefined) {
            throw new pulumi.ResourceError(`this cluster has no security group for ${group}`, this);
        }
        return id;
    }

    private ingress(name: string, rule: Rule, { allowedCidrs, bastion }: AwsSecurityGroupsArgs): void {
        const { from, to, cidrs = allowedCidrs } = rule;
        if (to === "anybody" || to === "allowed") {
            return;
        }
        const sources =
            from === "allowed" || from === "anybody"
                ? cidrs.map((cidrIpv4) => ({ suffix: `-${cidrIpv4}`, source: { cidrIpv4 } }))
                : [{ suffix: "", source: from === "bastion" ? this.bastionSource(bastion) : this.sourceOf(from) }];
        for (const { suffix, source } of sources) {
            new vpc.SecurityGroupIngressRule(
                `${name}-${ruleName(rule)}${suffix}`,
                { securityGroupId: this.id(to), ...source, ...packets(rule), description: rule.reason },
                { parent: this },
            );
        }
    }

    private bastionSource(bastion: string | undefined): Source {
        if (bastion === undefined) {
            return this.sourceOf("bastion");
        }
        return bastion.startsWith("sg-") ? { referencedSecurityGroupId: bastion } : { cidrIpv4: bastion };
    }

    private sourceOf(group: Group): Source {
        return { referencedSecurityGroupId: this.id(group) };
    }

    private egress(name: string, rule: Rule): void {
        const { from, to } = rule;
        if (from === "allowed" || from === "anybody" || to === "allowed") {
            return;
        }
        const target = to === "anybody" ? { cidrIpv4: "0.0.0.0/0" } : { referencedSecurityGroupId: this.id(to) };
        new vpc.SecurityGroupEgressRule(
            `${name}-${ruleName(rule)}-out`,
            { securityGroupId: this.id(from), ...target, ...packets(rule), description: rule.reason },
            { parent: this },
        );
    }
}

function packets({ protocol, ports }: Rule): { ipProtocol: string; fromPort?: number; toPort?: number } {
    return ports === undefined ? { ipProtocol: "-1" } : { ipProtocol: protocol, fromPort: ports[0], toPort: ports[1] };
}

function ruleName({ from, to, protocol, ports = [0, 0] }: Rule): string {
    const range = ports[0] === ports[1] ? ports[0] : ports.join("-");
    return `${kebab(from)}-to-${kebab(to)}-${protocol}${protocol === "all" ? "" : `-${range}`}`;
}

function kebab(text: string): string {
    return text.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
}
