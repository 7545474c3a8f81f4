import assert from "node:assert/strict";
import { problemsOf } from "../../support/configOf";

describe("renewCertificatesBefore", () => {
    const bounds: { days: number; problems: string[] }[] = [
        {
            days: 0,
            problems: [
                "renewCertificatesBefore: 0 days is not between 1 and 300; kubeadm's certificates are valid for 365 days",
            ],
        },
        { days: 1, problems: [] },
        { days: 300, problems: [] },
        {
            days: 301,
            problems: [
                "renewCertificatesBefore: 301 days is not between 1 and 300; kubeadm's certificates are valid for 365 days",
            ],
        },
    ];

    for (const { days, problems } of bounds) {
        it(`of ${String(days)} days is ${problems.length === 0 ? "accepted" : "refused"}`, () => {
            assert.deepEqual(problemsOf({ renewCertificatesBefore: days }), problems);
        });
    }
});
