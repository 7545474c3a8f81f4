import * as ec2 from "@pulumi/aws/ec2";
import * as pulumi from "@pulumi/pulumi";
import { messageOf } from "../../../config/values/readers";

/** The device that an image boots from, which its publisher chose. */
export function rootDevice(image: string): pulumi.Output<string> {
    return ec2.getAmiOutput(byId(image)).rootDeviceName;
}

/** Warns of an image with which a pool no longer grows or heals, or soon may not. */
export async function warnOfOldImage({ name }: { readonly name: string }, image: string): Promise<void> {
    const state = await stateOf(image);
    if (state !== undefined) {
        const repair = `npm start -- --replace '**::${name}-birth' renews its instances with the newest one`;
        await pulumi.log.warn(`pool ${name}: its image ${image} is ${state}; ${repair}`);
    }
}

async function stateOf(image: string): Promise<string | undefined> {
    try {
        const { deprecationTime } = await ec2.getAmi(byId(image));
        return Date.parse(deprecationTime) <= Date.now() ? "deprecated, and may be withdrawn" : undefined;
    } catch (error) {
        if (messageOf(error).includes("returned no results")) {
            return "withdrawn, so AWS starts no instance";
        }
        await pulumi.log.info(`the image ${image} is not checked: ${messageOf(error)}`);
        return undefined;
    }
}

/** An image of two years ago is deprecated by itself. */
function byId(image: string): ec2.GetAmiArgs {
    return { filters: [{ name: "image-id", values: [image] }], includeDeprecated: true };
}
