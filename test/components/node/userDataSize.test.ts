import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { userDataOf } from "../../../components/node/userData";
import { checkUserDataSize } from "../../../components/node/userDataSize";
import { autoscalingPools } from "../../../config/pools";
import { caCertificate } from "../../support/caCertificate";
import { configOf } from "../../support/configOf";
import { contextOf } from "../../support/joiningContext";
import { valueOf } from "../../support/mockPulumi";

const mirror = "https://mirror.example";
const autoscaling = { min: 1, max: 3 };
const aws = {
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b", "eu-central-1c"],
    awsAllowedCidrs: ["203.0.113.7/32"],
    workerPools: { batch: { autoscaling } },
    mirror,
};
const refusal = /the user data of pool batch needs at least \d+ bytes, but EC2 allows only 16384/;

describe("checkUserDataSize", () => {
    const url = longUrl(4000);
    const oversized = {
        "a kubelet patch": patchOf(4000),
        "a registry mirror": { registryMirrors: { "docker.io": [url] } },
        "containerd settings": { containerd: `[plugins."io.containerd.server.v1.metrics"]\naddress = "${url}"` },
        "a kubelet flag": { kubeletExtraArgs: { "manifest-url": url } },
        "the kubelet settings of a second pool": {
            workerPools: { small: { autoscaling }, batch: { autoscaling, kubelet: { staticPodURL: url } } },
        },
    };
    for (const [title, settings] of Object.entries(oversized)) {
        it(`counts ${title}`, () => assert.rejects(check(settings), refusal));
    }

    it("ignores pools with a count", () => check({ ...patchOf(4000), workerPools: { batch: { count: 1 } } }));

    it("accepts a pool that just fits, and refuses one with 300 bytes more", async () => {
        let [patchBytes, freeBytes] = [0, 2000];
        while (freeBytes > 20) {
            patchBytes += Math.floor(freeBytes / 2);
            freeBytes = 16384 - (await realSize({ ...aws, ...patchOf(patchBytes) }));
        }

        await check(patchOf(patchBytes));
        await assert.rejects(check(patchOf(patchBytes + 300)), refusal);
    });
});

function check(settings: object): Promise<void> {
    return checkUserDataSize(configOf({ ...aws, ...settings }));
}

/** A URL that does not compress to less than `outputLength` bytes. */
function longUrl(outputLength: number): string {
    return `https://example.com/${createHash("shake128", { outputLength }).digest("base64url")}`;
}

function patchOf(bytes: number): object {
    return { patches: { "kubeletconfiguration+merge.json": JSON.stringify({ staticPodURL: longUrl(bytes) }) } };
}

async function realSize(settings: Record<string, unknown>): Promise<number> {
    const [pool = assert.fail("no pool")] = autoscalingPools(configOf(settings));
    const names = { parameter: "/pulumi-kubeadm/a/join-token", group: "a-batch", hook: "joined" };
    const context = contextOf({ settings, endpoint: "api.a.internal:6443", caCertificate, mirror });
    return Buffer.byteLength(await valueOf(userDataOf({ ...pool, ...names }, context).text), "base64");
}
