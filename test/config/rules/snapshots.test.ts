import assert from "node:assert/strict";
import { configOf, problemsOf } from "../../support/configOf";
import { zones } from "../../support/awsOutputs";
import { caCertificate } from "../../support/caCertificate";
import { key, login, toS3 } from "../../support/s3";

describe("etcdSnapshots", () => {
    const read: { title: string; given: unknown; expected: unknown }[] = [
        { title: "left at its defaults: every 6h, keep 28", given: {}, expected: { every: "6h", keep: 28 } },
        { title: "given another interval", given: { every: "30m" }, expected: { every: "30m", keep: 28 } },
        { title: "given another retention count", given: { keep: 7 }, expected: { every: "6h", keep: 7 } },
        { title: "disabled", given: { every: "never" }, expected: { every: "never", keep: 28 } },
    ];

    read.forEach(({ title, given, expected }) => {
        it(`can be ${title}`, () => {
            assert.deepEqual(configOf({ etcdSnapshots: given }).etcdSnapshots, expected);
        });
    });

    const all = "5m, 10m, 15m, 20m, 30m, 1h, 2h, 3h, 4h, 6h, 8h, 12h, 24h or never";
    const refused: { title: string; given: unknown; expected: string }[] = [
        {
            title: "given an interval that does not divide a day",
            given: { every: "5h" },
            expected: `etcdSnapshots: every: "5h" is not a supported interval; use ${all}`,
        },
        {
            title: "set to keep 0 snapshots",
            given: { keep: 0 },
            expected: "etcdSnapshots: keep: 0 is not between 1 and 1000",
        },
        {
            title: "given an unknown key",
            given: { interval: "6h" },
            expected:
                'etcdSnapshots: "interval" is not known; the valid fields are every, keep, to, endpoint, region, ca',
        },
        {
            title: "a string",
            given: "6h",
            expected: 'etcdSnapshots: "6h" is not a map; for example etcdSnapshots: {every: 1h, keep: 48}',
        },
    ];

    refused.forEach(({ title, given, expected }) => {
        it(`cannot be ${title}`, () => {
            assert.deepEqual(problemsOf({ etcdSnapshots: given }), [expected]);
        });
    });
});

describe("snapshots in S3", () => {
    const to = "s3://backups/prod";
    const onAws = { platform: "aws", awsZones: zones, awsAllowedCidrs: ["203.0.113.7/32"], etcdSnapshotsLogin: "" };
    const at = (more: object): Record<string, unknown> => ({ etcdSnapshots: { ...toS3.etcdSnapshots, ...more } });

    it("accept common spellings of their settings", () => {
        const config = configOf({
            ...at({ to: " S3://backups//prod/", endpoint: "S3.example.com:443/" }),
            etcdSnapshotsLogin: "AWS_ACCESS_KEY_ID: 007\nSecretAccessKey: a/b+c\n",
            etcdSnapshotsKey: `${key.toUpperCase()}\n`,
        });

        assert.deepEqual(config.etcdSnapshots, { every: "6h", keep: 28, ...toS3.etcdSnapshots });
        assert.deepEqual(config.etcdSnapshotsLogin, { accessKeyId: "007", secretAccessKey: "a/b+c" });
        assert.equal(config.etcdSnapshotsKey, key);
    });

    it("need nothing but the bucket on AWS", () => {
        assert.deepEqual(problemsOf({ ...onAws, etcdSnapshots: { to } }), []);
    });

    const refused: [Record<string, unknown>, string][] = [
        [at({ to: "backups/prod" }), 'etcdSnapshots: to: "backups/prod" is not an s3:// URL with a valid bucket name'],
        [at({ to: "s3://backups/*" }), 'etcdSnapshots: to: "s3://backups/*" has an invalid path'],
        [{ restoreFrom: "s3://backups/../a" }, 'restoreFrom: "s3://backups/../a" has an invalid path'],
        [at({ endpoint: "s3.example.com/a" }), 'etcdSnapshots: endpoint: "s3.example.com/a" must be a server URL'],
        [at({ endpoint: "https://a:hidden@s3.example.com" }), "etcdSnapshots: endpoint: the URL contains an @"],
        [at({ region: "eu west" }), 'etcdSnapshots: region: "eu west" is not a valid region name'],
        [at({ ca: "ca.pem" }), "etcdSnapshots: ca: found no -----BEGIN CERTIFICATE-----"],
        [at({ ca: caCertificate, endpoint: "http://s3" }), "etcdSnapshots: ca requires an https:// endpoint"],
        [at({ to: null }), "etcdSnapshots: endpoint or region is set, but no bucket"],
        [at({ endpoint: null }), `etcdSnapshots: ${to} needs an AWS region or the endpoint of another S3 service`],
        [{ etcdSnapshotsLogin: "" }, `etcdSnapshotsLogin: writing to ${to} requires an access key`],
        [onAws, "etcdSnapshotsLogin: writing to"],
        [{ ...at({ to: null }), etcdSnapshotsLogin: "", restoreFrom: to }, "etcdSnapshotsReadLogin: reading"],
        [{ etcdSnapshotsLogin: "a:hidden" }, "etcdSnapshotsLogin: expected exactly these two fields"],
        [
            { etcdSnapshotsReadLogin: { ...login, sessionToken: "hidden" } },
            "etcdSnapshotsReadLogin: expected exactly these two fields",
        ],
        [{ etcdSnapshotsKey: "hidden" }, "etcdSnapshotsKey: expected 64 hexadecimal digits"],
    ];
    for (const [given, beginning] of refused) {
        it(`are refused with ${beginning}`, () => {
            const problems = problemsOf({ ...toS3, ...given });

            assert.deepEqual(
                problems.map((problem) => problem.slice(0, beginning.length)),
                [beginning],
            );
            assert.doesNotMatch(problems.join(), /hidden/);
        });
    }
});
