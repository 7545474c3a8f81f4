import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";
import { publishedChecksum } from "../../components/mirror/checksums";
import { cacheFolder, variable } from "../stack/files";
import { capture } from "../stack/process";
import { isOnPath } from "../stack/pulumiHome";
import { createInCache, downloadFile, downloadText, extract, urlOf, verifyChecksum } from "./download";
import { withProgress } from "./progress";
import { downloadTarget } from "./system";

/** The version of the Pulumi CLI that is downloaded. */
export const pulumiVersion = "3.259.0";
/** The oldest Pulumi CLI version that is known to support --skip-plugin-pre-install. */
const oldestVersion = "3.256.0";
const releases = "get.pulumi.com/releases/sdk";

/** The URL (without https://) of the checksum file for the Pulumi CLI download. */
export const pulumiChecksums = `${releases}/pulumi-${pulumiVersion}-checksums.txt`;

/** Returns the folder of the Pulumi CLI on PATH if that CLI is usable, or else the folder of an earlier download. */
export async function findPulumiCli(): Promise<string | undefined> {
    const folders = (await isInstalledSuitable()) ? (variable("PATH") ?? "").split(delimiter) : [downloadFolder()];
    return folders.find((folder) => existsSync(join(folder, "pulumi")));
}

/** Downloads and verifies the Pulumi CLI, and returns its folder. */
export async function downloadPulumiCli(): Promise<string> {
    const { os, architecture } = downloadTarget();
    const name = `pulumi-v${pulumiVersion}-${os}-${architecture === "amd64" ? "x64" : architecture}.tar.gz`;
    const url = urlOf(`${releases}/${name}`);
    await withProgress(["download-pulumi"], () =>
        createInCache(downloadFolder(), async (scratch) => {
            const archive = join(scratch, name);
            await downloadFile("download-pulumi", url, archive);
            await verifyChecksum(url, archive, publishedChecksum(await downloadText(urlOf(pulumiChecksums)), name));
            await extract(archive);
            return join(scratch, "pulumi");
        }),
    );
    return downloadFolder();
}

/** Whether the output of `pulumi version` names a version that is new enough. */
export function isNewEnough(output: string): boolean {
    const version = /^v?(\d+\.\d+\.\d+)/.exec(output)?.[1];
    return version !== undefined && version.localeCompare(oldestVersion, "en", { numeric: true }) >= 0;
}

async function isInstalledSuitable(): Promise<boolean> {
    if (!isOnPath("pulumi-language-nodejs")) {
        return false;
    }
    const { exitCode, stdout } = await capture("pulumi", ["version"], { env: { PULUMI_SKIP_UPDATE_CHECK: "1" } });
    return exitCode === 0 && isNewEnough(stdout);
}

function downloadFolder(): string {
    return join(cacheFolder(), "online", `pulumi-${pulumiVersion}`);
}
