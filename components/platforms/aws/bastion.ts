import * as ec2 from "@pulumi/aws/ec2";
import * as pulumi from "@pulumi/pulumi";
import { AwsMachine, type AwsMachineArgs } from "./machines";
import { named } from "./tags";
import type { Machine } from "../../machine/machine";

/** The SSH jump host. The stack also runs its kubectl commands on this machine. */
export class AwsBastion extends pulumi.ComponentResource {
    readonly machine: Machine;

    constructor(name: string, args: AwsMachineArgs, opts: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:AwsBastion", name, {}, opts);
        const { machine, instance } = new AwsMachine(name, args, { parent: this, dependsOn: opts.dependsOn ?? [] });
        // An Elastic IP survives replacement of the instance, so the SSH settings of the other machines do not change.
        const address = new ec2.Eip(name, { domain: "vpc", tags: named(args.tags, args.spec.name) }, { parent: this });
        // Use an EipAssociation instead of the Eip's `instance` property. With that property, moving the address to a
        // new instance would also send the old network interface id, and AWS rejects that request.
        const attached = new ec2.EipAssociation(
            name,
            { allocationId: address.id, instanceId: instance.id },
            { parent: this, deleteBeforeReplace: true },
        );
        const host = afterCreation(address.publicIp, attached);
        this.machine = { ...machine, connection: { ...machine.connection, host } };
        this.registerOutputs();
    }
}

/**
 * Returns an output that resolves to `value` once the resource exists. In a preview, returns `value` directly: a new
 * resource's id is unknown there, which would make the result unknown and show false diffs.
 */
function afterCreation(value: pulumi.Output<string>, { id }: pulumi.CustomResource): pulumi.Output<string> {
    return pulumi.runtime.isDryRun() ? value : pulumi.all([value, id]).apply(([known]) => known);
}
