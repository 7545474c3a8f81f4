import { mapWith, type Reader, readItem, text, wholeNumber } from "./readers";
import { certificates } from "./registryCas";
import { s3Endpoint, s3Region, type S3Server, s3Url } from "./s3";

/** Snapshots that each member of etcd takes of itself. */
export interface EtcdSnapshots extends S3Server {
    /** "30m", "6h", or "never". @default 6h */
    readonly every: string;
    /** How many stay on each machine, those before a risky change included. @default 28 */
    readonly keep: number;
    /** `s3://bucket/folder`, which gets a copy of each. @default none */
    readonly to?: string;
}

const defaults: EtcdSnapshots = { every: "6h", keep: 28 };
/** How often they can be taken. */
export const intervals = ["5m", "10m", "15m", "20m", "30m", "1h", "2h", "3h", "4h", "6h", "8h", "12h", "24h"] as const;

const fields = ["every", "keep", "to", "endpoint", "region", "ca"];

/** A map with the schedule, and with the place in S3. */
export const etcdSnapshots: Reader<EtcdSnapshots> = (value) => {
    const { every, keep, to, endpoint, region, ca } = mapWith("snapshots have", fields, value);
    return {
        every: every === undefined ? defaults.every : text(every),
        keep: keep === undefined ? defaults.keep : wholeNumber(keep),
        ...(to === undefined ? {} : { to: readItem("to", to, s3Url) }),
        ...(endpoint === undefined ? {} : { endpoint: readItem("endpoint", endpoint, s3Endpoint) }),
        ...(region === undefined ? {} : { region: readItem("region", region, s3Region) }),
        ...(ca === undefined ? {} : { ca: readItem("ca", ca, certificates) }),
    };
};

/** 32 bytes as hexadecimal digits. What is wrong with it is said without a word of it. */
export const snapshotsKey: Reader<string> = (value) => {
    if (typeof value !== "string" || !/^[0-9a-f]{64}$/i.test(value.trim())) {
        throw new Error("it is not 64 hexadecimal digits; `openssl rand -hex 32` makes such a key");
    }
    return value.trim().toLowerCase();
};

/** The minutes of a known interval; undefined for "never". */
export function minutesOf(every: string): number | undefined {
    const known = intervals.find((interval) => interval === every);
    return known === undefined ? undefined : Number(known.slice(0, -1)) * (known.endsWith("h") ? 60 : 1);
}
