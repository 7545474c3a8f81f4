import { isMap, type Json, word } from "./readers";
import { asTyped } from "./registryLogins";

/** An object in a bucket, or a folder of it. */
export interface S3Place {
    readonly bucket: string;
    /** Without slashes around it; empty for the whole bucket. */
    readonly path: string;
}

/** Which S3 has a bucket. */
export interface S3Server {
    /** Scheme, host and port. @default AWS */
    readonly endpoint?: string;
    /** @default that of the cluster on AWS, `defaultRegion` with an endpoint */
    readonly region?: string;
    /** Certificates of the endpoint's CA as PEM. @default the public CAs */
    readonly ca?: string;
}

export interface S3Login {
    readonly accessKeyId: string;
    readonly secretAccessKey: string;
}

/** What servers without regions expect in a signature. */
export const defaultRegion = "us-east-1";

const scheme = /^\s*s3:\/\//i;

/** Whether a text is meant as a place in S3. */
export function isInS3(text: string): boolean {
    return scheme.test(text);
}

/** The parts of `s3://bucket/path`. */
export function placeOf(url: string): S3Place {
    const [bucket = "", ...names] = url.replace(scheme, "").split("/");
    return { bucket, path: names.filter((name) => name !== "").join("/") };
}

/** What the keys of all objects in a folder begin with. */
export function prefixOf({ path }: S3Place): string {
    return path === "" ? "" : `${path}/`;
}

/** `s3://bucket/path`, of characters that stand for themselves in URLs, in policies of IAM and in names of files. */
export function s3Url(value: Json): string {
    const given = withoutLogin(value);
    const { bucket, path } = placeOf(given);
    if (!isInS3(given) || !/^[a-z0-9][a-z0-9.-]{1,61}[a-z0-9]$/.test(bucket)) {
        throw new Error(`"${given}" is not s3:// with the name of a bucket; for example s3://backups/prod`);
    }
    if (!/^[\w./-]*$/.test(path) || /(^|\/)\.+(\/|$)/.test(path)) {
        throw new Error(`"${given}" has other names after its bucket than those of letters, digits and . _ -`);
    }
    return `s3://${bucket}/${path}`.replace(/\/$/, "");
}

/** Scheme, host and port; HTTPS unless it says otherwise. */
export function s3Endpoint(value: Json): string {
    const given = withoutLogin(value);
    const url = URL.parse(given.includes("://") ? given : `https://${given}`);
    if (url === null || !/^https?:$/.test(url.protocol) || url.href !== `${url.origin}/`) {
        throw new Error(
            `"${given}" is not the URL of a server without a path; for example https://s3.example.com:9000`,
        );
    }
    return url.origin;
}

/** The name of a region, of whichever provider. */
export function s3Region(value: Json): string {
    const given = word(value);
    if (!/^[\w-]+$/.test(given)) {
        throw new Error(`"${given}" is not the name of a region; for example eu-central-1`);
    }
    return given;
}

/** An access key as JSON or YAML, also in AWS's spellings of its fields. What is wrong is said without a word of it. */
export function s3Login(value: Json): S3Login {
    const given = typeof value === "string" ? asTyped(value) : value;
    const fields = Object.entries(isMap(given) ? given : {});
    const [accessKeyId, secretAccessKey] = [/^(aws_)?access_?key_?id$/i, /^(aws_)?secret_?access_?key$/i]
        .map((spelling) => fields.find(([name]) => spelling.test(name))?.[1])
        .map((field) => (typeof field === "string" && /^\P{Cc}+$/u.test(field.trim()) ? field.trim() : undefined));
    if (accessKeyId === undefined || secretAccessKey === undefined || fields.length > 2) {
        throw new Error("it is not a map of these two texts alone: {accessKeyId: ID, secretAccessKey: KEY}");
    }
    return { accessKeyId, secretAccessKey };
}

function withoutLogin(value: Json): string {
    const given = word(value);
    if (given.includes("@")) {
        throw new Error("it has an @; a login belongs in etcdSnapshotsLogin");
    }
    return given;
}
