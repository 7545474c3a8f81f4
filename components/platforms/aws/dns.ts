import * as route53 from "@pulumi/aws/route53";
import * as pulumi from "@pulumi/pulumi";
import type { AwsLoadBalancer } from "./loadBalancer";
import { named, type Tags } from "./tags";

export interface AwsDnsArgs {
    /** The DNS name in `controlPlaneEndpoint`, without the port. */
    readonly host: string;
    readonly vpcId: pulumi.Input<string>;
    readonly target: AwsLoadBalancer;
    readonly tags: Tags;
}

/**
 * The private DNS name of the API server, which stays the same when the load balancer is replaced. Its hosted zone
 * covers only this one name, so it does not hide other names in the same domain.
 */
export class AwsDns extends pulumi.ComponentResource {
    readonly record: route53.Record;

    constructor(name: string, { host, vpcId, target, tags }: AwsDnsArgs, opts: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:AwsDns", name, { host }, opts);
        const zone = new route53.Zone(
            name,
            { name: host, vpcs: [{ vpcId }], comment: "Kubernetes API", forceDestroy: false, tags: named(tags, "api") },
            { parent: this },
        );
        this.record = new route53.Record(
            name,
            {
                zoneId: zone.zoneId,
                name: host,
                type: "A",
                aliases: [{ name: target.dnsName, zoneId: target.zoneId, evaluateTargetHealth: false }],
            },
            { parent: this },
        );
        this.registerOutputs();
    }
}
