import { messageOf } from "../../../config/values/readers";
import type { AdminClient } from "./adminClient";
import { locate, type Located } from "./apiResources";
import { applyManifests } from "./applyManifests";
import { ClusterApi } from "./clusterApi";
import { installChart, removeChart, revisionsOf } from "./helmRelease";
import type { ReleaseRecord } from "./ownership";
import type { Release } from "./release";
import { redact } from "./render";

/** Installs or upgrades a Helm chart or a set of manifests, and returns its Kubernetes objects. */
export async function installRelease(release: Release, client: AdminClient): Promise<Located[]> {
    const api = new ClusterApi(client);
    try {
        client.progress("applying");
        await api.discover();
        const records = await api.records();
        await refuseMove(release, records, api);
        const objects = await (release.kind === "chart"
            ? installChart(release, api)
            : applyManifests(release, records, api));
        return locate(objects, api.served);
    } catch (error) {
        const seen = redact(messageOf(error), release.secrets);
        const repair = /conflicts? with/.test(seen)
            ? "someone else has changed the conflicting fields; revert their changes, or set forceConflicts: true for this addon"
            : "fix the cause or revert the change";
        throw failure(
            `${release.name}, while: applying it`,
            seen,
            `${repair}, then run \`pulumi up\` again; nothing was uninstalled`,
        );
    }
}

/** Removes the charts and manifests that this program installed and that are not in `names`, newest first. */
export async function removeOtherReleases(names: readonly string[], client: AdminClient): Promise<void> {
    const api = new ClusterApi(client);
    await api.discover();
    for (const record of (await api.records()).filter(({ name }) => !names.includes(name)).reverse()) {
        const { name, chartNamespace } = record;
        client.progress(`removing ${name}`);
        try {
            await (chartNamespace === undefined
                ? api.prune(record, record.objects)
                : removeChart(record, chartNamespace, api));
            await api.deleteRecord(record);
        } catch (error) {
            throw failure(
                `${name}, while: removing it`,
                messageOf(error),
                "check the objects' finalizers and webhooks, then run `pulumi up` again",
            );
        }
    }
}

/**
 * Refuses to move a chart to another namespace, or to switch between a chart and manifests. That would require
 * uninstalling the release first, which leaves nothing running if the new installation fails.
 */
async function refuseMove(release: Release, records: readonly ReleaseRecord[], api: ClusterApi): Promise<void> {
    const { name } = release;
    const { chartNamespace, objects = [] } = records.find((record) => record.name === name) ?? {};
    if (chartNamespace === (release.kind === "chart" ? release.namespace : undefined)) {
        return;
    }
    if ((chartNamespace === undefined ? objects : await revisionsOf(name, chartNamespace, api)).length > 0) {
        const installed = chartNamespace === undefined ? "a manifest" : `a chart in the namespace ${chartNamespace}`;
        throw new Error(
            `nothing was applied, because ${name} is installed as ${installed}, and changing that requires uninstalling it; revert the change, or rename ${name} in the configuration to uninstall and reinstall it (read docs/charts.md first)`,
        );
    }
}

/** Builds an error in the format that `fail` in prelude.sh prints. A message already in that format is kept as is. */
function failure(subject: string, seen: string, repair: string): Error {
    const lines = seen
        .trim()
        .split("\n")
        .slice(0, 20)
        .map((line) => line.slice(0, 600));
    return new Error(
        /^FAILED /m.test(seen)
            ? seen
            : `\nFAILED  ${subject}\n  seen:    ${lines.join("\n           ")}\n  repair:  ${repair}`,
    );
}
