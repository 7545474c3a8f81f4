import assert from "node:assert/strict";
import { Readable } from "node:stream";
import { text } from "node:stream/consumers";
import { afterMarker } from "../../../../components/etcd/snapshots/members";

describe("afterMarker", () => {
    it("drops the login shell's greeting and nothing else, wherever the chunks are split", async () => {
        const marker = "\noutput of pulumi-kubeadm backup\n";
        const output = Buffer.from(`Welcome${marker}data${marker}more`);

        for (let split = 1; split < output.length; split++) {
            const chunks = Readable.from([output.subarray(0, split), output.subarray(split)]);
            assert.equal(await text(afterMarker(chunks)), `data${marker}more`);
        }
    });
});
