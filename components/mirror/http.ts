import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { run, secretFile, withFolder } from "./programs";

export interface RequestOptions {
    /** Whether to send a HEAD request. The response's `text` is then its headers. */
    readonly isHead?: boolean;
    readonly headers?: readonly string[];
    /** A CA certificate as PEM, trusted in addition to the public CAs. */
    readonly ca?: string | undefined;
}

export interface HttpResponse {
    readonly status: number;
    readonly text: string;
}

const onlyHttp = ["--proto", "=http,https"];

/** Sends an HTTP request. The timeouts are short because a preview waits for the response. */
export async function request(
    url: string,
    { isHead = false, headers = [], ca }: RequestOptions = {},
): Promise<HttpResponse> {
    const flags = [
        "--silent",
        ...onlyHttp,
        "--connect-timeout",
        "5",
        "--max-time",
        "15",
        "--write-out",
        "%{http_code}",
        ...(isHead ? ["--head"] : []),
    ];
    const output = await (ca === undefined
        ? curl(url, flags, headers)
        : withFolder(async (folder) => {
              const file = join(folder, "ca.crt");
              await writeFile(file, [ca, ...rootCertificates].join("\n"));
              return curl(url, [...flags, "--cacert", file], headers);
          }));
    return { status: Number(output.slice(-3)), text: output.slice(0, -3) };
}

/** Returns true for status 200 and false for 404. Throws for any other status. */
export function isFound({ status }: HttpResponse): boolean {
    if (status !== 200 && status !== 404) {
        throw new Error(
            `the server answers with status ${status}${[401, 403].includes(status) ? ", so check the credentials" : ""}`,
        );
    }
    return status === 200;
}

/** Gives up on a site that sends less than 1 kB/s for 20 s. */
const downloadFlags = [
    ...["--fail", "--retry", "3", "--connect-timeout", "10"],
    ...["--speed-limit", "1000", "--speed-time", "20"],
];

/** Downloads a small text file. The URL may also be a file:// URL. */
export function fetchText(url: string): Promise<string> {
    return curl(url, ["--silent", ...downloadFlags, ...protocolsOf(url)]);
}

/** Downloads a URL, which may also be a file:// URL, into a file. */
export async function fetchFile(url: string, file: string, onPercent?: (percent: number) => void): Promise<void> {
    // An earlier download may still be writing to the old file, or a mirror may share it through a hard link.
    await rm(file, { force: true });
    await curl(url, ["--progress-bar", ...downloadFlags, ...protocolsOf(url), "--output", file], [], (chunk) => {
        const percent = percentOfBar(chunk);
        if (percent !== undefined) {
            onPercent?.(percent);
        }
    });
}

/** Extracts the latest percentage from a chunk of curl's progress bar output. */
export function percentOfBar(text: string): number | undefined {
    const digits = [...text.matchAll(/(\d+)[.,]\d%/g)].at(-1)?.[1];
    return digits === undefined ? undefined : Number(digits);
}

function protocolsOf(url: string): string[] {
    return url.startsWith("file://") ? ["--proto", "=file"] : onlyHttp;
}

/**
 * Runs curl, which unlike Node.js uses the computer's proxy settings and CA store. The URL and headers may contain
 * credentials, so curl reads them from a file. As arguments they would be visible in the process list.
 */
function curl(
    url: string,
    flags: readonly string[],
    headers: readonly string[] = [],
    onStderr?: (chunk: string) => void,
): Promise<string> {
    const config = [`url = ${JSON.stringify(url)}`, ...headers.map((header) => `header = ${JSON.stringify(header)}`)];
    const always = ["--show-error", "--location", "--globoff"];
    return run("curl", [...always, ...flags, "--config", secretFile], config.join("\n"), onStderr);
}
