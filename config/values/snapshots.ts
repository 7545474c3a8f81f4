import { secondsOf } from "./goSyntax";
import { objectOf, refine } from "./objects";
import { type Reader, wholeNumber, word } from "./readers";
import { certificates } from "./registryCas";
import { s3Endpoint, s3Region, type S3Server, s3Url } from "./s3";

/** Settings for the scheduled snapshots on each etcd member. */
export interface EtcdSnapshots extends S3Server {
    /** The interval between snapshots, such as "30m" or "6h", or "never". @default 6h */
    readonly every: string;
    /**
     * How many snapshots each machine keeps, including those taken automatically before changes such as a Kubernetes
     * upgrade. @default 28
     */
    readonly keep: number;
    /** The `s3://bucket/folder` to which each snapshot is uploaded. @default none */
    readonly to?: string;
}

const defaults: EtcdSnapshots = { every: "6h", keep: 28 };
/** The supported snapshot intervals. */
export const intervals = ["5m", "10m", "15m", "20m", "30m", "1h", "2h", "3h", "4h", "6h", "8h", "12h", "24h"] as const;

const fields = objectOf("the valid fields are", {
    every: refine(word, interval),
    keep: wholeNumber,
    to: s3Url,
    endpoint: s3Endpoint,
    region: s3Region,
    ca: certificates,
});

/** Parses `etcdSnapshots`: the schedule and the S3 destination. */
export const etcdSnapshots: Reader<EtcdSnapshots> = refine(fields, (given) => ({ ...defaults, ...given }));

/** Normalizes other spellings of a supported interval, such as 60m or 6h0m0s. */
function interval(given: string): string {
    return intervals.find((each) => secondsOf(each) === secondsOf(given)) ?? given;
}

/** Parses a 32-byte key in hexadecimal. Errors never include the value. */
export const snapshotsKey: Reader<string> = (value) => {
    if (typeof value !== "string" || !/^[0-9a-f]{64}$/i.test(value.trim())) {
        throw new Error("expected 64 hexadecimal digits; generate a key with `openssl rand -hex 32`");
    }
    return value.trim().toLowerCase();
};

/** Converts a supported interval to minutes; undefined for "never" and for unsupported values. */
export function minutesOf(every: string): number | undefined {
    const known = intervals.find((interval) => interval === every);
    return known === undefined ? undefined : Number(known.slice(0, -1)) * (known.endsWith("h") ? 60 : 1);
}
