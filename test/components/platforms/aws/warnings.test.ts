import assert from "node:assert/strict";
import { mock } from "node:test";
import { neverRestored } from "../../../../components/changes/restores";
import { createPlatform } from "../../../../components/platforms/platforms";
import { anyVpc, awsOutputs, awsResults, zones } from "../../../support/awsOutputs";
import { configOf } from "../../../support/configOf";
import { newData } from "../../../support/firstUpdate";
import { mockPulumi } from "../../../support/mockPulumi";

const getVpc = "aws:ec2/getVpc:getVpc";
const getOptions = "aws:ec2/getVpcDhcpOptions:getVpcDhcpOptions";
const subnets = ["subnet-1a", "subnet-1b"];
const existing = { awsVpc: { id: "vpc-1a", privateSubnets: subnets, publicSubnets: subnets } };

describe("the preview of platform aws", () => {
    afterEach(() => {
        mock.reset();
    });

    it("has no warnings for a suitable VPC", async () => {
        assert.deepEqual(await warningsOf(existing), []);
    });

    it("refuses a new cluster whose pod subnet overlaps a secondary CIDR of its VPC", async () => {
        await assert.rejects(
            warningsOf(existing, secondNetwork("associated")),
            /podSubnet: 10.244.0.0\/16 overlaps 10.244.0.0\/20 of vpc-1a; choose a CIDR outside the VPC/,
        );
    });

    it("only warns if the pod subnet of an existing cluster overlaps a secondary CIDR", async () => {
        assert.deepEqual(await warningsOf(existing, secondNetwork("associated"), true), [
            "podSubnet: 10.244.0.0/16 overlaps 10.244.0.0/20 of vpc-1a; pods may be unable to reach machines in the overlapping range",
        ]);
    });

    it("ignores a disassociated CIDR", async () => {
        assert.deepEqual(await warningsOf(existing, secondNetwork("disassociated")), []);
    });

    it("warns of custom DNS servers in the VPC of a new cluster", async () => {
        const answers = { [getOptions]: () => ({ domainNameServers: ["192.0.2.53", "10.9.0.2"] }) };

        assert.deepEqual(await warningsOf(existing, answers), [
            "awsVpc: machines in vpc-1a use 192.0.2.53 for DNS, but only the Amazon-provided resolver knows the name of " +
                "the API server; forward queries for that name to the Amazon resolver, or use AmazonProvidedDNS in the DHCP options",
        ]);
    });

    it("continues if access to the DHCP options is denied", async () => {
        assert.deepEqual(await warningsOf(existing, { [getOptions]: () => assert.fail("AccessDenied") }), []);
    });

    it("warns of a VPC without room for the load balancer and for replacements", async () => {
        const workerPools = { batch: { autoscaling: { min: 0, max: 80 }, maxUnavailable: 14 } };

        assert.deepEqual(await warningsOf({ awsVpc: { cidr: "10.0.0.0/24" }, workerPools }), [
            "awsVpc: cidr: 10.0.0.0/24 has 59 addresses per zone, but replacing machines " +
                "may need 60 in one zone; use fewer machines or, if the cluster does not exist yet, a larger CIDR",
        ]);
    });

    it("does not warn of a VPC that has just enough room", async () => {
        const workerPools = { batch: { autoscaling: { min: 0, max: 80 }, maxUnavailable: 12 } };

        assert.deepEqual(await warningsOf({ awsVpc: { cidr: "10.0.0.0/24" }, workerPools }), []);
    });
});

function secondNetwork(state: string): Parameters<typeof awsResults>[0] {
    const cidrBlockAssociations = [{ cidrBlock: "10.244.0.0/20", state }];
    return { [getVpc]: () => ({ ...anyVpc[getVpc](), cidrBlockAssociations }) };
}

async function warningsOf(
    given: Record<string, unknown>,
    answers: Parameters<typeof awsResults>[0] = {},
    exists = false,
): Promise<string[]> {
    const warn = mock.method(console, "warn", () => undefined);
    const engine = await mockPulumi({ outputs: awsOutputs, results: awsResults({ ...anyVpc, ...answers }) });
    const place = { platform: "aws", awsZones: zones.slice(0, 2), awsAllowedCidrs: ["203.0.113.7/32"] };
    const records = { hosts: {}, generations: {}, restore: neverRestored, exists };
    await createPlatform(configOf({ ...place, ...given }), records, newData());
    await engine.resources();
    return warn.mock.calls.map((call) => String(call.arguments[0]).replace("warning: [runtime] ", ""));
}
