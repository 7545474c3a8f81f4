import * as pulumi from "@pulumi/pulumi";
import { throwAll } from "../../base/problems";
import type { ClusterConfig } from "../../config/clusterConfig";
import { noSnapshot, type Snapshot } from "../etcd/snapshotFile";
import { snapshotToRestore } from "../etcd/snapshotToRestore";
import { requireAgent } from "../machine/sshAgent";
import { type KeyPlan, neverRotated, positionOf } from "../pki/versions";
import { endpointForNodes } from "../platforms/platforms";
import { adoptionFacts, adoptionProblems } from "./adoption";
import { advise } from "./announce";
import { type ClusterFacts, facts, parseFacts } from "./clusterFacts";
import { keySourceRules, planKeys } from "./keyPlan";
import type { Resources } from "./lastOutputs";
import { recognizeMachines } from "./newHostKeys";
import { rotationWarnings } from "./oldKeyUsers";
import { carryOverFacts, type LastOutputs } from "./remembered";
import { asksForRestore, neverRestored } from "./restores";
import { rotationRules } from "./rotation";
import { type Approval, approve, firstApproval } from "./safeguards";
import { hasClaims, isInitialized, savedKeys, savedState } from "./savedState";
import { validateUpdate } from "./updateRules";
import { verifyAdoption } from "./verifyAdoption";

export interface UpdateRequest {
    readonly config: ClusterConfig;
    readonly releases: readonly object[];
    readonly last: LastOutputs;
    readonly resources: Resources;
    /** The string prepended to the names of the nodes' Pulumi resources. */
    readonly prefix: string;
}

interface Change {
    /** The cluster as of the last completed `pulumi up`; undefined if none has completed. */
    readonly before: ClusterFacts | undefined;
    readonly after: ClusterFacts;
    readonly isRestored: boolean;
    readonly snapshot: Snapshot;
    readonly keyPlan: KeyPlan;
}

/** Compares the configuration with the Pulumi state and the running cluster. Throws if the update must not start. */
export async function planUpdate(
    request: UpdateRequest,
    opts: pulumi.InvokeOptions,
): Promise<Change & { readonly approval: Approval }> {
    const { config, resources, prefix } = request;
    if (config.hostsAgent === true && !pulumi.runtime.isDryRun()) {
        requireAgent();
    }
    const change = await validChange(request, opts);
    const { before, after, keyPlan } = change;
    const { given = {} } = keyPlan.sources.get(neverRotated.version) ?? {};
    if (before === undefined) {
        if (after.adoption === undefined) {
            return { ...change, approval: firstApproval };
        }
        // Lock out any stack that managed this cluster before, by raising the cluster's `serial` (revision number).
        // That stack's own serial is then lower than the cluster's, so its updates are refused as outdated.
        const { serial, conversions } = await verifyAdoption(config, after, given, opts);
        return { ...change, after: { ...after, conversions }, approval: { ...firstApproval, serial: serial + 1 } };
    }
    const state = savedState(resources, before, prefix);
    const approval = await approve({ ...request, before, after, state }, opts);
    if (before.adoption === "observe" && after.adoption === "manage" && !hasClaims(resources, prefix)) {
        await verifyAdoption(config, after, given, opts);
    }
    if (after.rotation !== undefined && positionOf(after.rotation) > positionOf(before.rotation ?? neverRotated)) {
        for (const line of await rotationWarnings(after.rotation, state, opts)) {
            await advise(line, opts.parent);
        }
    }
    return { ...change, approval };
}

async function validChange(
    { config, last, resources, prefix }: UpdateRequest,
    opts: pulumi.InvokeOptions,
): Promise<Change> {
    const before = parseFacts(last.facts);
    const saved = savedKeys(resources, (before ?? config).clusterName);
    const keyPlan = planKeys(config, saved);
    const isRestored = asksForRestore(before?.restore ?? neverRestored, config.restoreFrom ?? "");
    const snapshot = isRestored
        ? await snapshotToRestore(config, last.etcdSnapshotsKey, saved.record?.snapshotKeys)
        : noSnapshot;
    const remembered = carryOverFacts(config, before, last, snapshot);
    const machines = await recognizeMachines(config, before, remembered, opts);
    const configured = { ...facts(config, endpointForNodes(config), remembered), ...machines };
    const after = {
        ...configured,
        ...adoptionFacts(config.adoption, before, configured.machines),
        ...(keyPlan.record && { rotation: keyPlan.record.to }),
    };
    const stepsAtOnce = Number(process.env["PULUMI_NODEJS_PARALLEL"]) || Infinity;
    throwAll("this change", [...snapshot.problems, ...validateUpdate(last.facts, after, stepsAtOnce)]);
    const progress = {
        hasClaims: hasClaims(resources, prefix),
        isInitialized: isInitialized(resources, config.clusterName),
    };
    throwAll("this change", adoptionProblems(config.adoption, before, after, progress));
    throwAll("this change", rotationRules(before, after, saved.record));
    throwAll("this change", keySourceRules(config, saved, keyPlan, new Date()));
    return { before, after, isRestored, snapshot, keyPlan };
}
