import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { requireEngine } from "./support/requireEngine";
import { StandInStack } from "./support/standInStack";

const staticPodURL = `https://example.com/${randomBytes(4000).toString("base64url")}`;
const config = {
    platform: "aws",
    controlPlaneNodes: 1,
    workerNodes: 0,
    awsZones: ["eu-central-1a"],
    awsAllowedCidrs: ["203.0.113.7/32"],
    workerPools: { batch: { autoscaling: { min: 1, max: 3 } } },
    patches: { "kubeletconfiguration+merge.json": JSON.stringify({ staticPodURL }) },
};

describe("a new AWS cluster with too much user data for an auto scaling pool", () => {
    for (const command of ["preview", "up --yes --skip-preview"]) {
        it(`is refused by pulumi ${command} before anything is created`, function () {
            requireEngine(this);
            const stack = new StandInStack(["aws", "command"]);
            try {
                const { status, stdout } = stack.withConfig(config, ...command.split(" "));

                assert.notEqual(status, 0);
                assert.match(stdout, /the user data of pool batch needs at least \d+ bytes/);
                assert.deepEqual(stack.log(), []);
            } finally {
                stack.remove();
            }
        });
    }
});
