import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { differences, readReview } from "../../../cli/review/against";
import type { Review } from "../../../cli/review/review";

const restart = {
    nodes: ["control-plane-1"],
    what: "kube-apiserver restarts",
    why: "apiServerExtraArgs",
    noticed: "the API is unavailable during this step",
    isFinal: false,
};
const reviewed: Review = {
    stack: "prod",
    refused: [],
    advice: [],
    happens: [restart],
    documents: [{ document: "haproxy.cfg", nodes: ["load-balancer"], diff: ["+timeout client 1h"] }],
    steps: ["update control-plane-1-settle"],
    checksums: { "control-plane-1-settle": "1" },
};

describe("an update that was reviewed", () => {
    const cases: { title: string; now: Partial<Review>; expected: string[] }[] = [
        { title: "matches if nothing has changed", now: {}, expected: [] },
        {
            title: "differs if it has an additional effect",
            now: { happens: [restart, { ...restart, nodes: ["control-plane-2"], noticed: "" }] },
            expected: ["+ control-plane-2: kube-apiserver restarts (apiServerExtraArgs)"],
        },
        {
            title: "differs if an effect is missing",
            now: { happens: [] },
            expected: [
                "- control-plane-1: kube-apiserver restarts (apiServerExtraArgs); the API is unavailable during this step",
            ],
        },
        {
            title: "differs if it writes another document",
            now: { documents: [{ document: "haproxy.cfg", nodes: ["load-balancer"], diff: ["+timeout client 2h"] }] },
            expected: [
                "- haproxy.cfg of load-balancer\n    +timeout client 1h",
                "+ haproxy.cfg of load-balancer\n    +timeout client 2h",
            ],
        },
        {
            title: "differs if it is now refused",
            now: { refused: ["workerNode: unknown key"], happens: [], documents: [], steps: [], checksums: {} },
            expected: [
                "- control-plane-1: kube-apiserver restarts (apiServerExtraArgs); the API is unavailable during this step",
                "- haproxy.cfg of load-balancer\n    +timeout client 1h",
                "+ workerNode: unknown key",
            ],
        },
        {
            title: "differs if it changes a resource that the review does not describe",
            now: { steps: ["update control-plane-1-settle", "update prod-dns"] },
            expected: ["+ update prod-dns"],
        },
        {
            title: "differs if it sends different secrets",
            now: { checksums: { "control-plane-1-settle": "2" } },
            expected: [
                "~ control-plane-1: same operations as in the saved review, but a secret or another input differs",
            ],
        },
    ];
    cases.forEach(({ title, now, expected }) => {
        it(title, () => {
            assert.deepEqual(differences(reviewed, { ...reviewed, ...now }), expected);
        });
    });
});

describe("a saved review", () => {
    const folder = mkdtempSync(join(tmpdir(), "review-"));
    const file = join(folder, "reviewed.json");

    after(() => {
        rmSync(folder, { recursive: true });
    });

    it("is read", () => {
        writeFileSync(file, JSON.stringify(reviewed));

        assert.deepEqual(readReview(file, "prod"), reviewed);
    });

    it("is accepted in the older format without checksums", () => {
        writeFileSync(file, JSON.stringify({ ...reviewed, checksums: undefined }));

        assert.deepEqual(differences(readReview(file, "prod"), reviewed), []);
    });

    it("is refused with the unkeyed checksums of 0.2.0", () => {
        writeFileSync(file, JSON.stringify({ ...reviewed, checksums: { "prod-dns": "0f".repeat(32) } }));

        assert.throws(() => readReview(file, "prod"), /saved by pulumi-kubeadm 0\.2\.0 .* review again/);
    });

    it("is refused for another stack", () => {
        writeFileSync(file, JSON.stringify(reviewed));

        assert.throws(() => readReview(file, "dev"), {
            message: `${file} is a review of stack prod, not of dev`,
        });
    });

    ["", "{}", "null", "[]", '{"stack":"dev","steps":3}'].forEach((content) => {
        it(`is refused if the file is ${content === "" ? "empty" : content}`, () => {
            writeFileSync(file, content);

            assert.throws(() => readReview(file, "dev"), {
                message: `${file} is not a saved review; create one with "npm run review -- --save ${file}"`,
            });
        });
    });
});
