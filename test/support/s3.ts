import { execFileSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { gzipSync } from "node:zlib";

export const login = { accessKeyId: "writer", secretAccessKey: "secret/of+the 'writer' $HOME %s" };
export const key = "00ff".repeat(16);
/** Configuration with which a stack of any platform sends its snapshots to S3. */
export const toS3 = {
    etcdSnapshots: { to: "s3://backups/prod", endpoint: "https://s3.example.com" },
    etcdSnapshotsLogin: login,
};

/** An object in the format that docs/tasks/backup-and-restore.md describes. */
export function sealed(content: Buffer): Buffer {
    const flags = ["enc", "-aes-256-cbc", "-pbkdf2", "-pass", `pass:${key}`];
    const encrypted = execFileSync("openssl", flags, { input: gzipSync(content) });
    const tagKey = createHmac("sha256", Buffer.from(key, "hex")).update("authentication").digest();
    return Buffer.concat([encrypted, createHmac("sha256", tagKey).update(encrypted).digest()]);
}

/** Serves the bucket `backups` to the access key `reader`, listing one object per page. Returns the endpoint. */
export async function serveBucket(objects: Readonly<Record<string, Buffer>>): Promise<string> {
    const server = createServer(({ url = "", headers }, response) => {
        const { pathname, searchParams } = new URL(url, "http://127.0.0.1");
        const prefix = searchParams.get("prefix");
        const names = Object.keys(objects).filter((name) => name.startsWith(prefix ?? ""));
        const page = listPage(names, Number(searchParams.get("continuation-token")));
        const body = prefix === null ? objects[pathname.replace("/backups/", "")] : page;
        if (headers.authorization?.includes("Credential=reader/") !== true) {
            response.writeHead(403).end("<Error><Code>AccessDenied</Code><Message>Access Denied.</Message></Error>");
        } else if (body === undefined) {
            response.writeHead(404).end("<Error><Code>NoSuchKey</Code><Message>No such key.</Message></Error>");
        } else {
            response.end(body);
        }
    });
    await once(server.listen(0, "127.0.0.1").unref(), "listening");
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

function listPage(names: readonly string[], at: number): string {
    const content = names[at] === undefined ? "" : `<Contents><Key>${names[at]}</Key><Size>1</Size></Contents>`;
    const next = at + 1 < names.length ? `<NextContinuationToken>${at + 1}</NextContinuationToken>` : "";
    return `<ListBucketResult>${content}${next}</ListBucketResult>`;
}
