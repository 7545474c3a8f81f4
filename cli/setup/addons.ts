import { existsSync } from "node:fs";
import { join } from "node:path";
import { type AddonSoftware, addonSoftware } from "../../base/addonSoftware";
import { ciliumDownloads, knownCharts } from "../../base/cilium";
import { type Architecture, type Download, parseDownloads } from "../../base/software";
import { checksumFile, readChecksums } from "../../components/mirror/checksums";
import { addonDownloads, addonImages, addonKeys } from "../../config/addons";
import { rawValue, readKeys } from "../../config/readKeys";
import { cacheFolder, readIfPresent } from "../stack/files";
import type { StackSummary } from "../stack/summary";
import type { ScriptCall } from "./script";
import type { Source } from "./source";
import { downloadTarget } from "./system";

/** Which scripts to run to download or build the stack's addons, and any problems that block the setup. */
export interface AddonSetup {
    /** The scripts to run. Empty if there is nothing to download or build. */
    readonly calls: readonly ScriptCall[];
    readonly problems: readonly string[];
}

interface Needs {
    readonly files: readonly Download<string>[];
    readonly images: readonly string[];
}

/** Returns the script invocation that would download or build the stack's addons. */
export function addonSetup({ mode }: Source, summary: StackSummary): AddonSetup {
    const { architecture } = downloadTarget();
    if (mode === "offline") {
        return offlineSetup(needsOf(summary, architecture));
    }
    const list = addonList(summary, architecture);
    const call = { path: "scripts/download-mirror.sh", args: ["--addons"], env: { PULUMI_KUBEADM_SOFTWARE: list } };
    return { calls: list === "" ? [] : [call], problems: [] };
}

/** The files and images of the stack's addons, and Cilium's chart, in the format of `softwareList`. */
export function addonList(summary: StackSummary, architecture: Architecture): string {
    const { files, images } = needsOf(summary, architecture);
    const allFiles = [...files, ...parseDownloads(ciliumDownloadsOf(summary), [architecture])];
    return [
        ...new Set(allFiles.map(({ name, path, sha256 = "-" }) => `${name} ${path} ${sha256} -`)),
        ...images.map((image) => `image ${image}`),
    ].join("\n");
}

/** The files and images that the addons need. Ignores invalid config values, since config validation reports them. */
function needsOf({ values }: StackSummary, architecture: Architecture): Needs {
    const { given } = readKeys(Object.fromEntries(addonKeys.map((key) => [key, rawValue(values[key])])));
    return { files: parseDownloads(addonDownloads(given), [architecture]), images: addonImages(given) };
}

/** Without `ciliumChart`, a running cluster keeps the default chart that it was created with, so all are listed. */
function ciliumDownloadsOf({ values }: StackSummary): string[] {
    const { given } = readKeys({ cni: rawValue(values["cni"]), ciliumChart: rawValue(values["ciliumChart"]) });
    const charts = given.ciliumChart === undefined ? knownCharts : [given.ciliumChart];
    return given.cni === "cilium" ? charts.flatMap((chart) => ciliumDownloads(chart)) : [];
}

function offlineSetup({ files, images }: Needs): AddonSetup {
    const mirror = join(cacheFolder(), "mirror");
    const sums = readChecksums(readIfPresent(join(mirror, checksumFile)));
    const needs = [
        ...files.map(({ name, path, sha256 = "-" }) => ({
            title: `https://${path}${sums.has(path) ? ` with sha256 ${sha256}` : ""}`,
            build:
                name === "helm"
                    ? name
                    : buildOf((addon) => addon.files.some((file) => file.path === path && file.sha256 === sha256)),
            isPresent: sums.get(path) === sha256 && existsSync(join(mirror, path)),
        })),
        ...images.map((image) => ({
            title: `the image ${image}`,
            build: buildOf((addon) => addon.images.includes(image)),
            isPresent: existsSync(join(mirror, "images", `${image}.tar`)),
        })),
    ];
    const args = [...new Set(needs.flatMap(({ build }) => build ?? []))];
    const missing = needs.flatMap(({ title, build, isPresent }) => (build === undefined && !isPresent ? [title] : []));
    const problem =
        `the local mirror lacks ${missing.join(", ")}, which cannot be built offline; either run once with --online, ` +
        `or supply the files yourself: set "file" instead of "url" for each chart or manifest and save each image as ${mirror}/images/IMAGE.tar`;
    return {
        calls: args.length === 0 ? [] : [{ path: "offline/build-addon.sh", args }],
        problems: missing.length === 0 ? [] : [problem],
    };
}

function buildOf(provides: (addon: AddonSoftware) => boolean): string | undefined {
    return Object.entries(addonSoftware).find(([, addon]) => provides(addon))?.[0];
}
