import assert from "node:assert/strict";
import { partsOf } from "../../base/software";
import { recordFor } from "../../offline/record/recordFor";

const minors = { "1.37": partsOf("1.37.0") };

function constants(etcd: string, coredns = "v1.15.0"): string {
    return `const (\n\tDefaultEtcdVersion = "${etcd}"\n\tCoreDNSVersion = "${coredns}"\n\tPauseVersion = "3.10.2"\n)\n`;
}

describe("recordFor", () => {
    for (const [etcdImage, etcdRelease, etcdMinimum] of [
        ["3.7.1-0", "3.7.3", "3.6.11"],
        ["3.7.10-0", "3.7.10", "3.6.11"],
        ["3.8.0-1", "3.8.0", "3.7.0"],
    ] as const) {
        it(`derives the next minor's record when kubeadm has etcd ${etcdImage}`, () => {
            assert.deepEqual(recordFor("1.38.0", constants(etcdImage), minors), {
                ...minors["1.37"],
                endOfLife: "2028-02-28",
                corednsImage: "v1.15.0",
                etcdImage,
                etcdRelease,
                etcdMinimum,
            });
        });
    }

    it("keeps the record for a patch release", () => {
        assert.equal(recordFor("1.37.9", constants("3.7.9-0", "v1.14.6"), minors), minors["1.37"]);
    });

    for (const [title, version, source, message] of [
        ["a skipped minor", "1.39.0", constants("3.7.3-0"), /version is not supported \(supported: 1\.37\)/],
        ["a patch release with another CoreDNS", "1.37.9", constants("3.7.3-0"), /uses CoreDNS v1\.15\.0/],
        ["a source without the constants", "1.38.0", "", /does not define CoreDNSVersion/],
    ] as const) {
        it(`refuses ${title}`, () => {
            assert.throws(() => recordFor(version, source, minors), message);
        });
    }
});
