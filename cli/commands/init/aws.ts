import { IPv4 } from "ipaddr.js";
import { defaults } from "../../../config/defaults";
import { capture } from "../../stack/process";
import type { Settings } from "./settings";

/** The regions in which accounts usually lack one of the zones a, b and c. */
const zoneLetters: Readonly<Record<string, readonly string[]>> = {
    "ap-northeast-1": ["a", "c", "d"],
    "ca-central-1": ["a", "b", "d"],
    "cn-north-1": ["a", "b", "d"],
    "us-west-1": ["a", "c"],
};

/** The keys of a stack in an AWS region. Needs no credentials. */
export function awsSettings(region: string): Settings {
    if (!/^[a-z]{2}(-[a-z]+)?-(central|(north|south)(east|west)?|east|west)-\d$/.test(region)) {
        throw new Error(`--aws: ${JSON.stringify(region)} is not a region; for example eu-central-1`);
    }
    return {
        "aws:region": region,
        platform: "aws",
        awsZones: (zoneLetters[region] ?? ["a", "b", "c"]).map((letter) => region + letter),
        controlPlaneNodes: defaults.controlPlaneNodes,
        workerNodes: defaults.workerNodes,
    };
}

/** This computer's public address as a CIDR. SSH uses no HTTP proxy, so this request must not either. */
export async function ownCidr(): Promise<string> {
    const url = "https://checkip.amazonaws.com";
    const { stdout } = await capture("curl", [
        "--fail",
        "--silent",
        "--ipv4",
        "--noproxy",
        "*",
        "--max-time",
        "10",
        url,
    ]);
    if (!IPv4.isValidFourPartDecimal(stdout.trim())) {
        throw new Error(
            `awsAllowedCidrs: ${url} did not tell this computer's address; name the networks that you connect from, for example with --set 'awsAllowedCidrs=[203.0.113.7/32]'`,
        );
    }
    return `${stdout.trim()}/32`;
}
