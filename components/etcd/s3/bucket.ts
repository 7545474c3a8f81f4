import { createWriteStream } from "node:fs";
import type { Readable } from "node:stream";
import { pipeline } from "node:stream/promises";
import type * as s3 from "@aws-sdk/client-s3";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { messageOf } from "../../../config/values/readers";
import { defaultRegion, parseS3Url, prefixOf, type S3Login, type S3Server } from "../../../config/values/s3";

/** The settings with which the user's computer reads snapshots from S3. */
export interface BucketAccess extends S3Server {
    /** The S3 credentials; undefined to use the AWS credentials of the user's computer. */
    readonly login?: S3Login | undefined;
}

/** A snapshot in S3. */
export interface StoredSnapshot {
    readonly url: string;
    readonly bytes: number;
}

export function bucketAccessOf({
    etcdSnapshots,
    etcdSnapshotsLogin,
    etcdSnapshotsReadLogin,
}: ClusterConfig): BucketAccess {
    return { ...etcdSnapshots, login: etcdSnapshotsReadLogin ?? etcdSnapshotsLogin };
}

/** Lists the snapshots in an S3 folder, oldest first. */
export function listSnapshots(folder: string, access: BucketAccess): Promise<StoredSnapshot[]> {
    const place = parseS3Url(folder);
    const request = { Bucket: place.bucket, Prefix: `${prefixOf(place)}etcd-`, Delimiter: "/" };
    return withClient(access, async (client, { paginateListObjectsV2 }) => {
        const found: StoredSnapshot[] = [];
        for await (const { Contents = [] } of paginateListObjectsV2({ client }, request)) {
            found.push(
                ...Contents.map(({ Key = "", Size = 0 }) => ({ url: `s3://${place.bucket}/${Key}`, bytes: Size })),
            );
        }
        return found
            .filter(({ url }) => /\/etcd-\d{8}T\d{6}Z-[\w.-]+\.db\.gz\.enc$/.test(url))
            .sort((one, other) => one.url.localeCompare(other.url));
    });
}

/** Downloads an S3 object to a file. */
export function download(url: string, access: BucketAccess, file: string): Promise<void> {
    const { bucket, path } = parseS3Url(url);
    return withClient(access, async (client) => {
        const { Body } = await client.getObject({ Bucket: bucket, Key: path });
        // In Node.js, the body is always a Readable.
        await pipeline(Body as Readable, createWriteStream(file));
    });
}

async function withClient<T>(access: BucketAccess, action: (client: s3.S3, sdk: typeof s3) => Promise<T>): Promise<T> {
    const { endpoint, region = defaultRegion, ca, login } = access;
    // Silence the warning that future AWS SDK releases will not support this Node.js version. Our SDK is pinned.
    process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] ??= "true";
    // Load the S3 SDK only when it is needed. Use `require`, because Pulumi runs the program as CommonJS.
    // eslint-disable-next-line @typescript-eslint/no-require-imports
    const sdk = require("@aws-sdk/client-s3") as typeof s3;
    const client = new sdk.S3({
        region,
        ...(endpoint === undefined ? { followRegionRedirects: true } : { endpoint, forcePathStyle: true }),
        ...(login === undefined ? {} : { credentials: { ...login } }),
        requestHandler: { connectionTimeout: 10_000, socketTimeout: 60_000, httpsAgent: { ca, proxyEnv: process.env } },
    });
    try {
        return await action(client, sdk);
    } catch (error) {
        const name = error instanceof Error ? error.name : "";
        const seen = messageOf(error).replace(/\.$/, "") || name;
        throw new Error(`${endpoint ?? "AWS"}: ${seen}; ${adviceFor(name)}`, { cause: error });
    } finally {
        client.destroy();
    }
}

function adviceFor(error: string): string {
    if (error.startsWith("NoSuch")) {
        return "to see the available snapshots, run `npm run backup -- --list`";
    }
    return /Access|Signature|Credentials|Token/.test(error)
        ? "set etcdSnapshotsReadLogin to credentials that can list and read the bucket"
        : 'check the "endpoint", "region" and "ca" fields of etcdSnapshots';
}
