import assert from "node:assert/strict";
import type { Deployment, PulumiFn, Stack } from "@pulumi/pulumi/automation";
import { createPlatform, platforms } from "../../components/platforms/platforms";
import { readConfig } from "../../config";
import program from "../../index";
import { neverRestored } from "../../components/changes/restores";
import { existingBastion } from "../support/awsOutputs";
import { newData } from "../support/firstUpdate";
import { AwsStacks } from "./support/awsStacks";
import { requireEngine } from "./support/requireEngine";

describe("platform aws under the real engine, with a stand-in for AWS", () => {
    let stacks: AwsStacks;

    before(function () {
        requireEngine(this);
        stacks = new AwsStacks(["aws"]);
    });

    after(() => {
        stacks.remove();
    });

    ["staging", "production"].forEach((name) => {
        it(`previews the example stack ${name} without further configuration, and shows no secret`, async () => {
            const stack = await stackOf(name, program);

            const { stdout, changeSummary } = await stack.preview({ color: "never", diff: true });

            assert.deepEqual(Object.keys(changeSummary), ["create"]);
            assert.match(stdout, /controlPlaneEndpoint: "api\.\w+\.internal:6443"/);
            assert.doesNotMatch(stdout, /PRIVATE KEY/);
        });
    });

    it("previews a cluster behind an existing bastion, and shows no private key", async () => {
        const stack = await stackOf("staging", program);
        const privateSubnets = ["subnet-1a", "subnet-1b", "subnet-1c"];
        await stack.setConfig("awsVpc", { value: JSON.stringify({ id: "vpc-1a", privateSubnets }) });
        await stack.setConfig("awsBastion", { value: JSON.stringify(existingBastion.awsBastion) });
        await stack.setConfig("awsBastionKey", { value: existingBastion.awsBastionKey, secret: true });

        const { stdout, changeSummary } = await stack.preview({ color: "never", diff: true });

        assert.deepEqual(Object.keys(changeSummary), ["create"]);
        assert.match(stdout, /referencedSecurityGroupId: "sg-0b1"/);
        assert.match(stdout, /command:remote:Command::machines-bastion\]/);
        assert.doesNotMatch(stdout, /PRIVATE KEY/);
        assert.doesNotMatch(stdout, /ec2\/eip/);
    });

    describe("after creating the machines of staging", () => {
        let generations: Record<string, number> = {};
        let stack: Stack;

        before(async () => {
            stack = await stackOf("machines", async () => {
                const records = { hosts: {}, generations, restore: neverRestored };
                const { knownHosts } = await createPlatform(readConfig(platforms), records, newData());
                return { knownHosts };
            });
            await stack.up();
        });

        it("stores no plaintext key in the state", () => {
            const state = stacks.stateOf("machines");

            assert.ok(state.includes("machines-worker-1-user-data"));
            assert.equal(/PRIVATE KEY|ssh_keys/.test(state), false);
        });

        it("changes nothing in a second update", async () => {
            const { summary } = await stack.up({ expectNoChanges: true });

            assert.deepEqual(Object.keys(summary.resourceChanges ?? {}), ["same"]);
        });

        it("changes no machine when there is a newer image", async () => {
            stacks.publish("ami-2");

            assert.deepEqual(await stacks.up(stack), []);
        });

        it("creates a replacement machine and its target group attachment before deleting the old ones", async () => {
            generations = { "control-plane-1": 1 };

            assert.deepEqual(await stacks.up(stack), [
                "make Instance machines-control-plane-1",
                "make TargetGroupAttachment machines-api-control-plane-1",
                "end TargetGroupAttachment machines-api-control-plane-1",
                "end Instance machines-control-plane-1",
            ]);
        });

        it("uses the newer image only for the replacement", async () => {
            const exported = await stack.exportStack();
            // The SDK types `deployment` as any.
            const { resources } = exported.deployment as { resources: { urn: string; inputs?: { ami?: string } }[] };
            const images = resources.flatMap(({ urn, inputs }) =>
                inputs?.ami === undefined ? [] : [`${urn.split("::machines-")[1] ?? ""} ${inputs.ami}`],
            );

            assert.deepEqual(images.sort(), [
                "bastion ami-1",
                "control-plane-1 ami-2",
                "control-plane-2 ami-1",
                "control-plane-3 ami-1",
                "worker-1 ami-1",
                "worker-2 ami-1",
            ]);
        });

        it("moves the bastion's Elastic IP to its replacement, and changes nothing else", async () => {
            generations = { ...generations, bastion: 1 };

            assert.deepEqual(await stacks.up(stack), [
                "end EipAssociation machines-bastion",
                "end Instance machines-bastion",
                "make Instance machines-bastion",
                "make EipAssociation machines-bastion",
            ]);
        });

        it("previews a bastion replacement without a change to knownHosts", async () => {
            generations = { ...generations, bastion: 2 };

            const { stdout } = await stack.preview({ color: "never", diff: true });

            assert.match(stdout, /aws:ec2\/eipAssociation:EipAssociation: \(replace\)/);
            assert.doesNotMatch(stdout, /~ knownHosts/);
        });

        it("only adds an EipAssociation if an earlier version attached the bastion's Elastic IP directly", async () => {
            generations = { ...generations, bastion: 1 };
            await stack.importStack(attachedByItself(await stack.exportStack()));

            assert.deepEqual(await stacks.up(stack), ["make EipAssociation machines-bastion"]);
        });

        it("replaces machines when the instance type changes, instead of stopping the whole pool", async () => {
            await stack.setConfig("awsMachines", { value: '{"worker":{"type":"m7g.large"}}' });

            assert.deepEqual((await stacks.up(stack)).sort(), [
                "end Instance machines-worker-1",
                "end Instance machines-worker-2",
                "make Instance machines-worker-1",
                "make Instance machines-worker-2",
            ]);
        });
    });

    /** Creates a stack with the configuration of an example; "machines" uses that of staging. */
    function stackOf(name: string, inline: PulumiFn): Promise<Stack> {
        return stacks.make(name, name === "machines" ? "staging" : name, inline);
    }
});

/** Rewrites a state so that the bastion's Elastic IP is attached by its `instance` input, not by an EipAssociation. */
function attachedByItself({ version, deployment }: Deployment): Deployment {
    // The SDK types `deployment` as any.
    const { resources, ...others } = deployment as { readonly resources: readonly Recorded[] };
    const isAttachment = ({ type }: Recorded): boolean => type === "aws:ec2/eipAssociation:EipAssociation";
    const instance = resources.find(isAttachment)?.inputs?.instanceId;
    assert.equal(typeof instance, "string");
    const attached = { instance, networkInterface: `eni of ${String(instance)}` };
    return {
        version,
        deployment: {
            ...others,
            resources: resources
                .filter((each) => !isAttachment(each))
                .map((each) =>
                    each.type === "aws:ec2/eip:Eip" && each.urn.endsWith("::machines-bastion")
                        ? { ...each, inputs: { ...each.inputs, instance }, outputs: { ...each.outputs, ...attached } }
                        : each,
                ),
        },
    };
}

/** A resource in the state of a stack. */
interface Recorded {
    readonly urn: string;
    readonly type: string;
    readonly inputs?: Readonly<Record<string, unknown>>;
    readonly outputs?: Readonly<Record<string, unknown>>;
}
