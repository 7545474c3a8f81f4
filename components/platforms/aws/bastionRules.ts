import type { ClusterConfig } from "../../../config/clusterConfig";
import { hostHint, isHost } from "../../../base/names";
import { cidrProblem } from "../../../config/rules/network";
import { hostKeyProblem, privateKeyProblems, userProblem } from "../../../config/values/ssh";

const cidrExample = "10.0.0.10/32";

/** Validates the settings of an existing bastion: `awsBastion` and `awsBastionKey`. */
export function awsBastionRules({ awsBastion: bastion, awsBastionKey: key, awsVpc }: ClusterConfig): string[] {
    if (bastion === undefined) {
        return key === undefined ? [] : ["awsBastionKey: is set without awsBastion; set both, or neither"];
    }
    const { host, user, hostKey, from } = bastion;
    return [
        ...(isHost(host)
            ? []
            : [
                  `awsBastion: host: "${host}" is neither a hostname nor an IP address; ${hostHint(host, "bastion.example.com")}`,
              ]),
        ...[
            ["user", userProblem(user)],
            ["hostKey", hostKeyProblem(hostKey, "the bastion")],
        ].flatMap(([field, problem]) => (problem === undefined ? [] : [`awsBastion: ${field}: ${problem}`])),
        ...fromProblems(from),
        ...("id" in awsVpc
            ? []
            : [
                  "awsBastion: an existing bastion cannot reach a new VPC; set awsVpc to the id and subnets of the VPC that the bastion is in",
              ]),
        ...privateKeyProblems("awsBastionKey", key, "the bastion"),
    ];
}

function fromProblems(from: string): string[] {
    if (/^sg-[0-9a-f]+$/.test(from)) {
        return [];
    }
    if (from.endsWith("/0")) {
        return [
            `awsBastion: from: ${from} allows every address; give the bastion's security group, for example sg-0a1b2c3d`,
        ];
    }
    const problem = cidrProblem(from, cidrExample);
    return problem === undefined
        ? []
        : [`awsBastion: from: ${problem}; alternatively, use the bastion's security group id, for example sg-0a1b2c3d`];
}
