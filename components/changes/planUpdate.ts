import * as pulumi from "@pulumi/pulumi";
import { ProblemsError, throwAll } from "../../base/problems";
import type { ClusterConfig } from "../../config/clusterConfig";
import { messageOf } from "../../config/values/readers";
import { readSnapshotContent, type SnapshotContent } from "../etcd/snapshotContent";
import { noSnapshot, type Snapshot } from "../etcd/snapshotFile";
import { snapshotToRestore } from "../etcd/snapshotToRestore";
import { refuseStaleAgent, requireAgent } from "../machine/sshAgent";
import { type KeyPlan, neverRotated, positionOf } from "../pki/versions";
import { endpointForNodes } from "../platforms/platforms";
import { adminMachineRules } from "./adminMachine";
import { adoptionFacts, adoptionProblems } from "./adoption";
import { advise } from "./announce";
import { beginUpdate } from "./beginUpdate";
import { type ClusterFacts, facts, parseFacts } from "./clusterFacts";
import { sshLink } from "./clusterLink";
import { keySourceRules, planKeys } from "./keyPlan";
import type { Resources } from "./lastOutputs";
import { recognizeMachines } from "./newHostKeys";
import { rotationWarnings } from "./oldKeyUsers";
import { carryOverFacts, type LastOutputs } from "./remembered";
import { asksForRestore, neverRestored } from "./restores";
import { rotationRules } from "./rotation";
import { type Approval, approve, firstApproval } from "./safeguards";
import { hasClaims, isInitialized, savedKeys, savedState } from "./savedState";
import { type Restorer, snapshotRules } from "./snapshotRules";
import { requireSudo } from "./sudoCheck";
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

export interface Plan extends Change {
    readonly approval: Approval;
    /** Call it with the stored claim before declaring any step; see `beginUpdate`. Absent for the first update. */
    readonly begin?: (claim: string) => Promise<void>;
}

/** Compares the configuration with the Pulumi state and the running cluster. Throws if the update must not start. */
export async function planUpdate(request: UpdateRequest, opts: pulumi.InvokeOptions): Promise<Plan> {
    const plan = await approvedPlan(request, opts);
    const isChanging = !pulumi.runtime.isDryRun() && plan.approval.serial !== plan.before?.serial;
    // The servers of a KubeadmCluster may be new, and get their sudo rules from cloud-init later.
    const mayBeBooting = request.prefix !== "";
    if (isChanging && request.config.platform === "hosts" && !mayBeBooting) {
        await requireSudo(request.config, opts);
    }
    return plan;
}

async function approvedPlan(request: UpdateRequest, opts: pulumi.InvokeOptions): Promise<Plan> {
    const { config, resources, prefix } = request;
    if (!pulumi.runtime.isDryRun()) {
        if (config.hostsAgent === true) {
            requireAgent();
        }
        await refuseStaleAgent();
    }
    const change = await validChange(request, opts);
    const { before, after, keyPlan } = change;
    const { given = {} } = keyPlan.sources.get(neverRotated.version) ?? {};
    const state = before && savedState(resources, before, prefix);
    const restored = change.isRestored
        ? await verifiedContent(change.snapshot, { config, keyPlan, state }, opts)
        : undefined;
    if (before === undefined || state === undefined) {
        if (after.adoption === undefined) {
            return { ...change, approval: firstApproval() };
        }
        // Lock out any stack that managed this cluster before, by raising the cluster's `serial` (revision number).
        // That stack's own serial is then lower than the cluster's, so its updates are refused as outdated.
        const { serial, conversions } = await verifyAdoption(config, after, given, opts);
        return { ...change, after: { ...after, conversions }, approval: firstApproval(serial + 1) };
    }
    const update = { ...request, before, after, state, restored };
    const cluster = sshLink(update, opts);
    const approval = await approve(update, cluster);
    if (before.adoption === "observe" && after.adoption === "manage" && !hasClaims(resources, prefix)) {
        await verifyAdoption(config, after, given, opts);
    }
    if (after.rotation !== undefined && positionOf(after.rotation) > positionOf(before.rotation ?? neverRotated)) {
        const reachable = { ...state, admin: approval.live?.via ?? state.admin };
        for (const line of await rotationWarnings(after.rotation, reachable, opts)) {
            await advise(line, opts.parent);
        }
    }
    return { ...change, approval, begin: (claim) => beginUpdate(update, approval, claim, cluster) };
}

async function verifiedContent(
    { file }: Snapshot,
    restorer: Restorer,
    opts: pulumi.InvokeOptions,
): Promise<SnapshotContent> {
    let content: SnapshotContent;
    try {
        content = readSnapshotContent(file);
    } catch (error) {
        throw new ProblemsError("this change", [
            `restoreFrom: ${file} cannot be read (${messageOf(error)}); use another snapshot`,
        ]);
    }
    throwAll("this change", snapshotRules(content, restorer));
    if (content.authorities.length === 0) {
        await advise("the snapshot's ConfigMaps are not readable, so it may be of another cluster", opts.parent);
    }
    return content;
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
    if ((before ?? after).platform === after.platform) {
        throwAll("this change", adminMachineRules(Object.keys(resources), after));
    }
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
