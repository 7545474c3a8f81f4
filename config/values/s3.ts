import { isMap, type Json, word } from "./readers";
import { parseAsStrings } from "./registryLogins";

/** An object or a folder in an S3 bucket. */
export interface S3Location {
    readonly bucket: string;
    /** The path in the bucket, without a leading or trailing slash; empty for the whole bucket. */
    readonly path: string;
}

/** The S3 service that hosts a bucket. */
export interface S3Server {
    /** The server's URL, such as https://s3.example.com:9000. @default AWS */
    readonly endpoint?: string;
    /** The bucket's region. @default the cluster's AWS region, or us-east-1 if `endpoint` is set */
    readonly region?: string;
    /** PEM certificates of the endpoint's CA. @default the public CAs */
    readonly ca?: string;
}

export interface S3Login {
    readonly accessKeyId: string;
    readonly secretAccessKey: string;
}

/** The region to put in request signatures for an S3-compatible server that has no regions. */
export const defaultRegion = "us-east-1";

const scheme = /^\s*s3:\/\//i;

/** Whether a string starts with `s3://`. */
export function isInS3(text: string): boolean {
    return scheme.test(text);
}

/** Splits `s3://bucket/path` into bucket and path. */
export function parseS3Url(url: string): S3Location {
    const [bucket = "", ...names] = url.replace(scheme, "").split("/");
    return { bucket, path: names.filter((name) => name !== "").join("/") };
}

/** The S3 object key prefix for a folder: "prod/" for s3://backups/prod, or "" for a whole bucket. */
export function prefixOf({ path }: S3Location): string {
    return path === "" ? "" : `${path}/`;
}

/** Parses `s3://bucket/path`. Allows only characters that need no escaping in URLs, IAM policies and file names. */
export function s3Url(value: Json): string {
    const given = withoutLogin(value);
    const { bucket, path } = parseS3Url(given);
    if (!isInS3(given) || !/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(bucket)) {
        throw new Error(`"${given}" is not an s3:// URL with a valid bucket name; use a URL such as s3://backups/prod`);
    }
    if (!/^[\w./-]*$/.test(path) || /(^|\/)\.+(\/|$)/.test(path)) {
        throw new Error(
            `"${given}" has an invalid path; each segment may contain only letters, digits, dots, underscores and hyphens, and cannot be "." or ".."`,
        );
    }
    return `s3://${bucket}/${path}`.replace(/\/$/, "");
}

/** Normalizes an endpoint to a URL with no path. For example, "s3.example.com" becomes "https://s3.example.com". */
export function s3Endpoint(value: Json): string {
    const given = withoutLogin(value);
    const url = URL.parse(given.includes("://") ? given : `https://${given}`);
    if (url === null || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`) {
        throw new Error(`"${given}" must be a server URL with no path; for example https://s3.example.com:9000`);
    }
    return url.origin;
}

/** Parses a region name of any S3 provider. */
export function s3Region(value: Json): string {
    const given = word(value);
    if (!/^[\w-]+$/.test(given)) {
        throw new Error(`"${given}" is not a valid region name; use a name such as eu-central-1`);
    }
    return given;
}

/**
 * Parses S3 credentials from JSON or YAML. Also accepts AWS's own field names, such as AccessKeyId. Errors never
 * include the credentials.
 */
export function s3Login(value: Json): S3Login {
    const given = typeof value === "string" ? parseAsStrings(value) : value;
    const fields = Object.entries(isMap(given) ? given : {});
    const [accessKeyId, secretAccessKey] = [/^(aws_)?access_?key_?id$/i, /^(aws_)?secret_?access_?key$/i]
        .map((spelling) => fields.find(([name]) => spelling.test(name))?.[1])
        .map((field) => (typeof field === "string" && /^\P{Cc}+$/u.test(field.trim()) ? field.trim() : undefined));
    if (accessKeyId === undefined || secretAccessKey === undefined || fields.length > 2) {
        throw new Error("expected exactly these two fields: {accessKeyId: ID, secretAccessKey: KEY}");
    }
    return { accessKeyId, secretAccessKey };
}

function withoutLogin(value: Json): string {
    const given = word(value);
    if (given.includes("@")) {
        throw new Error("the URL contains an @; put credentials in etcdSnapshotsLogin");
    }
    return given;
}
