import { createWriteStream } from "node:fs";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type * as s3 from "@aws-sdk/client-s3";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { messageOf } from "../../../config/values/readers";
import { defaultRegion, placeOf, prefixOf, type S3Login, type S3Server } from "../../../config/values/s3";

/** How this computer reads snapshots in S3. */
export interface BucketAccess extends S3Server {
    /** Undefined for this computer's credentials of AWS. */
    readonly login?: S3Login | undefined;
}

/** A snapshot in S3. */
export interface Stored {
    readonly url: string;
    readonly bytes: number;
}

/** What the configuration says of it. */
export function accessOf({ etcdSnapshots, etcdSnapshotsLogin, etcdSnapshotsReadLogin }: ClusterConfig): BucketAccess {
    return { ...etcdSnapshots, login: etcdSnapshotsReadLogin ?? etcdSnapshotsLogin };
}

/** The snapshots in a folder, the newest last. */
export function listSnapshots(folder: string, access: BucketAccess): Promise<Stored[]> {
    const place = placeOf(folder);
    const asked = { Bucket: place.bucket, Prefix: `${prefixOf(place)}etcd-`, Delimiter: "/" };
    return ask(access, async (client, { paginateListObjectsV2 }) => {
        const found: Stored[] = [];
        for await (const { Contents = [] } of paginateListObjectsV2({ client }, asked)) {
            found.push(
                ...Contents.map(({ Key = "", Size = 0 }) => ({ url: `s3://${place.bucket}/${Key}`, bytes: Size })),
            );
        }
        return found
            .filter(({ url }) => /\/etcd-\d{8}T\d{6}Z-[\w.-]+\.db\.gz\.enc$/.test(url))
            .sort((one, other) => one.url.localeCompare(other.url));
    });
}

/** Writes an object to a file. */
export function download(url: string, access: BucketAccess, file: string): Promise<void> {
    const { bucket, path } = placeOf(url);
    return ask(access, async (client) => {
        const { Body } = await client.getObject({ Bucket: bucket, Key: path });
        // What it is in Node.
        await pipeline(Body as Readable, createWriteStream(file));
    });
}

async function ask<T>(access: BucketAccess, question: (client: s3.S3, sdk: typeof s3) => Promise<T>): Promise<T> {
    const { endpoint, region = defaultRegion, ca, login } = access;
    // The warning is about releases after the one that is pinned.
    process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] ??= "true";
    // Only who reads from S3 loads its SDK. Pulumi runs the program as CommonJS.
    // eslint-disable-next-line @typescript-eslint/no-require-imports
    const sdk = require("@aws-sdk/client-s3") as typeof s3;
    const client = new sdk.S3({
        region,
        ...(endpoint === undefined ? { followRegionRedirects: true } : { endpoint, forcePathStyle: true }),
        ...(login === undefined ? {} : { credentials: { ...login } }),
        requestHandler: { connectionTimeout: 10_000, socketTimeout: 60_000, httpsAgent: { ca, proxyEnv: process.env } },
    });
    try {
        return await question(client, sdk);
    } catch (error) {
        const name = error instanceof Error ? error.name : "";
        const seen = messageOf(error).replace(/\.$/, "") || name;
        throw new Error(`${endpoint ?? "AWS"}: ${seen}; ${repairOf(name)}`, { cause: error });
    } finally {
        client.destroy();
    }
}

function repairOf(error: string): string {
    if (error.startsWith("NoSuch")) {
        return "npm run backup -- --list names the snapshots that there are";
    }
    return /Access|Signature|Credentials|Token/.test(error)
        ? "set etcdSnapshotsReadLogin to a login that may list and read the bucket"
        : "see endpoint, region and ca of etcdSnapshots";
}
