import { existsSync } from "node:fs";
import { join } from "node:path";
import { overrideDownloads, overrideImages, type Overrides, recommended } from "../../base/overrides";
import { type AddonSoftware, addonSoftware } from "../../base/addonSoftware";
import { ciliumDownloads, knownCharts } from "../../base/cilium";
import { type Architecture, parseDownloads } from "../../base/software";
import { addonDownloads, addonImages, addonKeys } from "../../config/addons";
import { rawValue, readKeys } from "../../config/readKeys";
import type { StackSummary } from "../stack/summary";
import { checksumsIn, imagePath, localMirror } from "./mirrorFolder";
import type { ScriptCall } from "./script";
import { merged, noSoftware, overridesOf, type Software } from "./softwareList";
import type { Source } from "./source";
import { downloadTarget } from "./system";

/** What to download or build for the stack's addons, and any problems that block the setup. */
export interface AddonSetup {
    /** Empty in offline mode. */
    readonly downloads: Software;
    /** Empty in online mode. */
    readonly builds: readonly ScriptCall[];
    readonly problems: readonly string[];
}

export function addonSetup({ mode }: Source, summary: StackSummary): AddonSetup {
    const { architecture } = downloadTarget();
    const overrides = overridesOf(summary);
    return mode === "offline"
        ? offlineSetup(merged([needsOf(summary, architecture, overrides)]))
        : { downloads: softwareOfAddons(summary, architecture, [overrides]), builds: [], problems: [] };
}

/** The files and images of the stack's addons, and Cilium's chart, with any of these overrides. */
export function softwareOfAddons(
    summary: StackSummary,
    architecture: Architecture,
    choices: readonly Overrides[],
): Software {
    return merged(
        choices.flatMap((overrides) => [
            needsOf(summary, architecture, overrides),
            {
                files: parseDownloads(overrideDownloads(ciliumDownloadsOf(summary), overrides), [architecture]),
                images: [],
            },
        ]),
    );
}

/** The files and images that the addons need. Ignores invalid config values, since config validation reports them. */
function needsOf({ values }: StackSummary, architecture: Architecture, software: Overrides): Software {
    const { given } = readKeys(Object.fromEntries(addonKeys.map((key) => [key, rawValue(values[key])])));
    const config = { ...given, software };
    return { files: parseDownloads(addonDownloads(config), [architecture]), images: addonImages(config) };
}

/** Without `ciliumChart`, a running cluster keeps the default chart that it was created with, so all are listed. */
function ciliumDownloadsOf({ values }: StackSummary): string[] {
    const { given } = readKeys({ cni: rawValue(values["cni"]), ciliumChart: rawValue(values["ciliumChart"]) });
    const charts = given.ciliumChart === undefined ? knownCharts : [given.ciliumChart];
    return given.cni === "cilium" ? charts.flatMap((chart) => ciliumDownloads(chart)) : [];
}

function offlineSetup({ files, images }: Software): AddonSetup {
    const mirror = localMirror();
    const sums = checksumsIn(mirror);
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
            build: buildOf((addon) =>
                addon.images.some((each) => [each, overrideImages(each, recommended)].includes(image)),
            ),
            isPresent: existsSync(join(mirror, imagePath(image))),
        })),
    ];
    const args = [...new Set(needs.flatMap(({ build }) => build ?? []))];
    const missing = needs.flatMap(({ title, build, isPresent }) => (build === undefined && !isPresent ? [title] : []));
    const problem =
        `the local mirror lacks ${missing.join(", ")}, which cannot be built offline; either run once with --online, ` +
        `or supply the files yourself: set "file" instead of "url" for each chart or manifest and save each image as ${mirror}/images/IMAGE.tar`;
    return {
        downloads: noSoftware,
        builds: args.length === 0 ? [] : [{ path: "offline/build-addon.sh", args }],
        problems: missing.length === 0 ? [] : [problem],
    };
}

function buildOf(provides: (addon: AddonSoftware) => boolean): string | undefined {
    return Object.entries(addonSoftware).find(([, addon]) => provides(addon))?.[0];
}
