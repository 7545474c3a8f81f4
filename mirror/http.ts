import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { rootCertificates } from "node:tls";
import { run, secretFile, withFolder } from "./programs";

export interface Question {
    /** Whether the text of the answer is its headers, and no body is fetched. */
    readonly isHead?: boolean;
    readonly headers?: readonly string[];
    /** PEM, trusted beside the public CAs. */
    readonly ca?: string | undefined;
}

export interface Answer {
    readonly status: number;
    readonly text: string;
}

/** Asks a server, and gives up soon: a preview waits for it. */
export async function ask(url: string, { isHead = false, headers = [], ca }: Question = {}): Promise<Answer> {
    const flags = [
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

/** Whether a server has what it was asked for; an error where its answer does not say. */
export function isFound({ status }: Answer): boolean {
    if (status !== 200 && status !== 404) {
        throw new Error(`it answers with status ${status}${[401, 403].includes(status) ? ", so check the login" : ""}`);
    }
    return status === 200;
}

/** The text at a URL, or with `--output` its download. A site that sends next to nothing for 20 s is given up. */
export function download(url: string, ...flags: readonly string[]): Promise<string> {
    const patience = ["--retry", "3", "--connect-timeout", "10", "--speed-limit", "1000", "--speed-time", "20"];
    return curl(url, ["--fail", ...patience, ...flags], []);
}

/** Unlike Node, curl has the proxy and the CAs of this computer. URL and headers may hold logins. */
function curl(url: string, flags: readonly string[], headers: readonly string[]): Promise<string> {
    const config = [`url = ${JSON.stringify(url)}`, ...headers.map((header) => `header = ${JSON.stringify(header)}`)];
    const always = ["--silent", "--show-error", "--location", "--globoff", "--proto", "=http,https"];
    return run("curl", [...always, ...flags, "--config", secretFile], config.join("\n"));
}
