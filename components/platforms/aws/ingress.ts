import * as autoscaling from "@pulumi/aws/autoscaling";
import * as lb from "@pulumi/aws/lb";
import * as pulumi from "@pulumi/pulumi";
import { ingressHealthPath, ingressNodePorts, ingressPorts } from "../../../base/ports";
import type { AwsIngressSpec } from "./ingressPlan";
import type { AwsNetwork } from "./network";
import { named, type Tags } from "./tags";
import type { IngressEndpoint } from "../platform";
import type { Machine } from "../../machine/machine";

export interface AwsIngressArgs {
    readonly spec: AwsIngressSpec;
    readonly network: AwsNetwork;
    readonly zones: readonly string[];
    readonly securityGroupId: pulumi.Input<string>;
    /** All of the cluster's machines. Only those named in `spec.nodes` become load balancer targets. */
    readonly machines: readonly Machine[];
    readonly tags: Tags;
}

const targetSettings = {
    protocol: "TCP",
    targetType: "instance",
    // Pass the client IP in a PROXY protocol header, and turn `preserveClientIp` off. That option breaks a pod's
    // connection to the load balancer if the connection is routed back to the pod's own node.
    proxyProtocolV2: true,
    preserveClientIp: "false",
    deregistrationDelay: 30,
    connectionTermination: true,
    // Do not close connections to unhealthy targets. A terminating Traefik pod fails the health check while it is still
    // serving its open connections.
    targetHealthStates: [{ enableUnhealthyConnectionTermination: false, unhealthyDrainingInterval: 60 }],
    // Only nodes that run a Traefik pod pass this health check.
    healthCheck: {
        protocol: "HTTP",
        path: ingressHealthPath,
        port: String(ingressNodePorts.health),
        matcher: "200",
        interval: 5,
        timeout: 3,
        healthyThreshold: 2,
        unhealthyThreshold: 2,
    },
} satisfies lb.TargetGroupArgs;

/** A Network Load Balancer that forwards ports 80 and 443 to Traefik's node ports; TLS passes through. */
export class AwsIngress extends pulumi.ComponentResource {
    readonly endpoint: pulumi.Output<IngressEndpoint>;
    private readonly spec: AwsIngressSpec;
    /** The target groups by Pulumi resource name. */
    private readonly targetGroups = new Map<string, lb.TargetGroup>();

    constructor(name: string, args: AwsIngressArgs, opts: pulumi.ComponentResourceOptions) {
        const { spec, network, zones } = args;
        super("kubeadm:platforms:AwsIngress", name, { internal: !spec.isPublic }, opts);
        this.spec = spec;
        const tags = named(args.tags, spec.isPublic ? "apps public" : "apps");
        const balancer = new lb.LoadBalancer(
            name,
            {
                loadBalancerType: "network",
                internal: !spec.isPublic,
                subnets: zones.map((zone) =>
                    spec.isPublic ? network.publicSubnet(zone) : network.privateSubnet(zone),
                ),
                securityGroups: [args.securityGroupId],
                // Balance across zones, because some zones might not have a Traefik pod.
                enableCrossZoneLoadBalancing: true,
                tags,
            },
            // An internet-facing load balancer requires the internet gateway and its routes to exist first.
            { parent: this, dependsOn: network },
        );
        const machines = args.machines.filter((machine) => spec.nodes.includes(machine.name));
        for (const scheme of ["http", "https"] as const) {
            // Keep the name short: AWS allows 32 characters for a target group, and Pulumi's random suffix uses 8.
            const portName = `${name}-${ingressPorts[scheme]}`;
            const port = ingressNodePorts[scheme];
            const targets = new lb.TargetGroup(
                portName,
                { ...targetSettings, vpcId: network.vpcId, port, tags },
                { parent: this },
            );
            this.targetGroups.set(portName, targets);
            new lb.Listener(
                portName,
                {
                    loadBalancerArn: balancer.arn,
                    protocol: "TCP",
                    port: ingressPorts[scheme],
                    defaultActions: [{ type: "forward", targetGroupArn: targets.arn }],
                    tags,
                },
                { parent: this },
            );
            for (const { name: machine, identity, surges } of machines) {
                new lb.TargetGroupAttachment(
                    `${portName}-${machine}`,
                    { targetGroupArn: targets.arn, targetId: identity, port },
                    { parent: this, deleteBeforeReplace: surges !== true },
                );
            }
        }
        this.endpoint = pulumi.output({
            address: balancer.dnsName,
            proxies: network.subnetCidrs(spec.isPublic ? "public" : "private"),
        });
        this.registerOutputs();
    }

    /**
     * Registers an autoscaling pool's instances as load balancer targets, if the pool can run Traefik. Do not use the
     * Auto Scaling group's `targetGroupArns` instead: the AWS provider detaches nothing when that input is removed.
     */
    attach(pool: string, group: autoscaling.Group): void {
        if (!this.spec.pools.some(({ name }) => name === pool)) {
            return;
        }
        for (const [name, targets] of this.targetGroups) {
            new autoscaling.Attachment(
                `${name}-${pool}`,
                { autoscalingGroupName: group.name, lbTargetGroupArn: targets.arn },
                { parent: group },
            );
        }
    }
}
