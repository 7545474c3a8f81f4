import { setTimeout } from "node:timers/promises";
import { gunzipSync } from "node:zlib";
import * as pulumi from "@pulumi/pulumi";
import { overrideDownloads, type Overrides } from "../../../base/overrides";
import { fileDownloads, helmDownloads, type PinnedFile } from "../../../base/addonSoftware";
import { yamlDocument } from "../../../base/yamlDocument";
import { type Downloads, downloadValues } from "../../machine/downloads";
import type { Admin } from "../../machine/peers";
import type { Values } from "../../machine/remoteScript";
import { runRemotely } from "../../machine/runScript";
import { Script } from "../../machine/script";
import { warningsIn } from "../../machine/stepWarnings";
import type { KubernetesObject } from "./objects";
import type { ChartRelease } from "./release";

const runKubectl = new Script("components/addons/releases/run-kubectl.sh", "kubectl.sh", "edits.sh");
const fetchManifests = new Script("components/addons/releases/fetch-manifests.sh", "download.sh", "pinned.sh");
const installChart = new Script(
    "components/addons/releases/install-chart.sh",
    "kubectl.sh",
    "download.sh",
    "pinned.sh",
);

/** The I/O operations that are needed to install or remove a Helm chart or a set of manifests. */
export interface AdminClient {
    /** Returns kubectl's stdout, or throws with its stderr. `objects` are passed as `--filename -`. */
    kubectl(args: readonly string[], objects?: readonly KubernetesObject[]): Promise<string>;
    /** Backs up the live objects to the machine that runs kubectl, and warns that manual edits will be overwritten. */
    saveEdits(objects: readonly KubernetesObject[]): Promise<void>;
    download(files: readonly PinnedFile[]): Promise<string[]>;
    helmUpgrade(release: ChartRelease, flags: readonly string[]): Promise<void>;
    /** Drives a retry loop: yields once per attempt and pauses between attempts, until `seconds` have passed. */
    attempts(seconds: number): AsyncIterable<{ readonly isLast: boolean }>;
    progress(line: string): void;
    warn(line: string): void;
}

export interface AdminAccess extends Downloads {
    readonly software: Overrides | undefined;
    readonly admin: Admin;
    readonly adminKubeconfig: pulumi.Output<string>;
}

/**
 * Returns a client that runs kubectl and Helm over SSH on the machine `access.admin`. Its log messages start with
 * `name`, and Pulumi shows them beside `resource`.
 */
export function adminClient(
    name: string,
    access: AdminAccess,
    resource: pulumi.Resource,
    signal: AbortSignal,
): AdminClient {
    const { admin, adminKubeconfig: KUBECONFIG_TEXT, httpProxy } = access;
    const run = (script: Script, values: Values, limitSeconds = 900): Promise<string> =>
        runRemotely({ connection: admin.connection, script, values, httpProxy, limitSeconds }, { signal });
    const kubectl = (
        args: readonly string[],
        items?: readonly KubernetesObject[],
        SAVES_EDIT = false,
    ): Promise<string> =>
        run(runKubectl, {
            NODE: name,
            ARGUMENTS: items === undefined ? args : [...args, "--filename", "-"],
            INPUT: items === undefined ? "" : JSON.stringify({ apiVersion: "v1", kind: "List", items }),
            SAVES_EDIT,
            KUBECONFIG_TEXT,
        });
    const downloading = (files: readonly PinnedFile[]): Values => ({
        // The download scripts lock /run/pulumi-kubeadm-$NODE.lock. Set NODE to the machine's name, so that all addons
        // share one lock and download one at a time.
        NODE: admin.name,
        PINS: files.map(({ sha256 }) => sha256),
        ...downloadValues({
            ...access,
            downloads: [...overrideDownloads(helmDownloads, access.software), ...fileDownloads(files)],
        }),
    });
    return {
        kubectl,
        async saveEdits(objects) {
            const output = await kubectl(["get", "--ignore-not-found", "--output", "yaml"], objects, true);
            await pulumi.log.warn(warningsIn(output).join("\n"), resource);
        },
        async download(files) {
            const output = files.length === 0 ? "" : await run(fetchManifests, downloading(files));
            return [...output.matchAll(/^manifest (.+)$/gm)].map(([, packed = ""]) =>
                gunzipSync(Buffer.from(packed, "base64")).toString(),
            );
        },
        async helmUpgrade({ namespace, chart, values, secrets, isCilium, timeoutSeconds }, flags) {
            const variables = {
                ...downloading("download" in chart ? [chart.download] : []),
                ...(isCilium ? { PINS: [] } : {}),
                RELEASE: name,
                NAMESPACE: namespace,
                ARCHIVE: "base64" in chart ? chart.base64 : "",
                VALUES: [...values, secrets].map(yamlDocument),
                FLAGS: flags,
                KUBECONFIG_TEXT,
            };
            await run(installChart, variables, 900 + timeoutSeconds);
        },
        async *attempts(seconds) {
            const deadline = Date.now() + seconds * 1000;
            while (Date.now() < deadline) {
                yield { isLast: false };
                await setTimeout(3000, undefined, { signal });
            }
            yield { isLast: true };
        },
        progress: (line) => void pulumi.log.info(`${name}: ${line}`, resource, undefined, true),
        warn: (line) => void pulumi.log.warn(`${name}: ${line}`, resource),
    };
}
