import * as ec2 from "@pulumi/aws/ec2";
import * as pulumi from "@pulumi/pulumi";
import { messageOf } from "../../../config/values/readers";

/** The root device name of an AMI, which varies by publisher. */
export function rootDevice(image: string): pulumi.Output<string> {
    return ec2.getAmiOutput(byId(image)).rootDeviceName;
}

/** Warns if a pool's AMI is withdrawn or deprecated. Without its AMI, the pool cannot launch instances. */
export async function warnOfOldImage({ name }: { readonly name: string }, image: string): Promise<void> {
    const state = await stateOf(image);
    if (state !== undefined) {
        const repair =
            `to pin the latest image instead, run npm start -- --replace '**::${name}-birth' ` +
            "(this replaces the pool's instances and deletes all data on their disks)";
        await pulumi.log.warn(`pool ${name}: its image ${image} is ${state}; ${repair}`);
    }
}

async function stateOf(image: string): Promise<string | undefined> {
    try {
        const { deprecationTime } = await ec2.getAmi(byId(image));
        return Date.parse(deprecationTime) <= Date.now() ? "deprecated, and may be withdrawn" : undefined;
    } catch (error) {
        if (messageOf(error).includes("returned no results")) {
            return "withdrawn, so AWS cannot launch instances";
        }
        await pulumi.log.info(`could not check the image ${image}: ${messageOf(error)}`);
        return undefined;
    }
}

/** AMI lookup arguments. Includes deprecated AMIs, because AWS deprecates public ones after two years. */
function byId(image: string): ec2.GetAmiArgs {
    return { filters: [{ name: "image-id", values: [image] }], includeDeprecated: true };
}
