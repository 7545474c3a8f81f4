import { isDeepStrictEqual } from "node:util";
import * as pulumi from "@pulumi/pulumi";
import { userReleases } from "../addons/releases/userReleases";
import { advise, adviseOfMirrors, announceEffects } from "../changes/announce";
import { changeEffects } from "../changes/changeEffects";
import { knownNodes } from "../changes/clusterFacts";
import { configDigest } from "../changes/configDigest";
import { keyVersionOf } from "../changes/encryption";
import { nameInUrn, type Resources } from "../changes/lastOutputs";
import { planUpdate } from "../changes/planUpdate";
import { protectionEffects } from "../changes/removalEffects";
import type { LastOutputs } from "../changes/remembered";
import { neverRestored } from "../changes/restores";
import { refusePlans, UpdateClaim } from "../changes/updateClaim";
import { type ClusterAccess, clusterAccess } from "../cluster/access";
import { Cluster } from "../cluster/cluster";
import { clusterDataMarker } from "../cluster/restore";
import { StateRecord } from "../cluster/stateRecord";
import { trackSteps } from "../machine/receipts";
import { keepUnchangedSteps } from "../machine/unchangedSteps";
import { logStepWarnings } from "../machine/stepWarnings";
import { unmarkUnknownSecrets } from "../machine/unknownSecrets";
import { Watchdog } from "../machine/watchdog";
import { checkUserDataSize } from "../node/userDataSize";
import { adminOf, type MachineRecords, type Platform } from "../platforms/platform";
import type { ClusterConfig } from "../../config/clusterConfig";
import { configWarnings } from "../../config/warnings";
import { appsOutput } from "./appsOutput";
import { rerunWithoutDeleting } from "./dependents";
import { checkMirrors } from "../mirror/check";

export interface ClusterRequest {
    readonly config: ClusterConfig;
    /** The keys that the stack file names, if there is one. */
    readonly typedKeys?: readonly string[];
    /** The cluster's outputs from the last completed `pulumi up`. */
    readonly last: LastOutputs & { readonly access?: ClusterAccess | null };
    /** The cluster's resources in the Pulumi state. */
    readonly resources: Resources;
    readonly createPlatform: (
        config: ClusterConfig,
        records: MachineRecords,
        data: pulumi.Resource,
    ) => Platform | Promise<Platform>;
    /**
     * Set only if a `KubeadmCluster` component creates the cluster. `parent` is that component. `prefix` is prepended
     * to resource names.
     */
    readonly within?: { readonly parent: pulumi.Resource; readonly prefix: string };
}

export interface MadeCluster {
    readonly cluster: Cluster;
    readonly platform: Platform;
    /** Whether an earlier `pulumi up` finished creating the cluster. */
    readonly isKnown: boolean;
    readonly anchor: StateRecord["anchor"];
    /**
     * The secret stack output with the key that encrypts etcd snapshots in S3. It is kept after uploads are turned off,
     * so that existing snapshots can still be decrypted.
     */
    readonly keyOutput: { readonly etcdSnapshotsKey?: pulumi.Output<string> };
    /**
     * A description of the deployed cluster. The next `pulumi up` uses it to detect configuration changes. It is
     * updated only when a `pulumi up` succeeds without skipping resources.
     */
    readonly facts: pulumi.Output<unknown>;
    readonly appsOutput: ReturnType<typeof appsOutput>;
    readonly nodes: Cluster["nodes"];
    /**
     * The credentials that the pulumi-kubeadm CLI needs, such as SSH keys and the kubeconfig. Undefined until a full
     * `pulumi up` has completed. Secret.
     */
    readonly access: pulumi.Output<ClusterAccess | undefined>;
}

/**
 * Declares all resources of the cluster. First compares the config with the deployed cluster: throws if a change is not
 * supported, and otherwise logs how the changes affect the nodes.
 */
export async function makeCluster(request: ClusterRequest): Promise<MadeCluster> {
    const { config, last, resources, createPlatform, within } = request;
    const { prefix = "", ...opts } = within ?? {};
    await checkUserDataSize(config);
    const releases = userReleases(config);
    const {
        before,
        after,
        snapshot,
        isRestored: asked,
        keyPlan,
        approval,
        begin,
    } = await planUpdate({ config, last, resources, releases, prefix }, opts);
    const { serial, keys, history, attempt } = approval;
    const effects = before === undefined ? [] : [...changeEffects(before, after), ...protectionEffects(before, after)];
    await announceEffects(effects, within?.parent);
    const advice = configWarnings(config, request.typedKeys, releases);
    await Promise.all(advice.map((warning) => advise(warning, within?.parent)));
    await adviseOfMirrors(await checkMirrors(config), within?.parent);

    const claimed = new UpdateClaim(`${config.clusterName}-state`, attempt, {
        ...opts,
        ...(serial === before?.serial ? {} : refusePlans()),
    });
    const claim = await claimed.stored;
    await begin?.(claim);

    const { origin } = after.restore;
    const data = clusterDataMarker(`${config.clusterName}-data`, asked, opts);
    const existingResources = new Set(Object.keys(resources).map(nameInUrn));
    const steps = trackSteps();
    const transformations = [
        keepUnchangedSteps(resources),
        steps.transformation,
        unmarkUnknownSecrets,
        new Watchdog().transformation,
    ];
    const records = { ...after, exists: before !== undefined, isRestored: asked, existingResources, transformations };
    const platform = await createPlatform(config, records, data);
    const warnings = logStepWarnings(Object.values(resources).map(({ outputs }) => outputs?.["stdout"]));
    const migrations = within !== undefined && before?.schema === 1 ? [rerunWithoutDeleting] : [];
    const cluster = new Cluster(
        config.clusterName,
        {
            config,
            platform,
            data,
            // During an etcd restore, treat all nodes as new, because every machine is recreated.
            knownNodes: before === undefined || asked ? [] : knownNodes(before),
            renewals: after.renewals,
            workerCertificatesIssued: after.workerCertificatesIssued,
            admissions: before?.admissions ?? {},
            keyVersion: keyVersionOf(before === undefined || asked ? after : before),
            keys,
            keyPlan,
            isAdopted: after.adoption !== undefined,
            wasObserved: before?.adoption === "observe",
            now: new Date().toISOString(),
            origin,
            snapshot,
            claim: claimed.claim,
            userReleases: releases,
            existingResources,
            prefix,
        },
        { ...opts, transformations: [...transformations, warnings, ...migrations] },
    );
    const { fingerprints, encryptionSeed } = cluster.pki;
    const record = new StateRecord(
        `${config.clusterName}-state`,
        {
            serial,
            digest: pulumi.unsecret(encryptionSeed.apply((seed) => configDigest(config, after, seed, releases))),
            claim: claimed.claim,
            follows: attempt.follows,
            format: after.schema,
            keys: fingerprints,
            deletionProtection: config.deletionProtection,
            admin: adminOf(platform),
            kubeconfig: cluster.stepsKubeconfig,
            after: [claimed, data, cluster, platform].filter((part) => part instanceof pulumi.Resource),
        },
        { ...opts, transformations },
    );
    const isWhole = pulumi.output(isWholeUpdate(record, steps.allRan, within?.parent));
    // If etcd was never restored, omit `restore` from the `facts` output to keep the preview short. `parseFacts` fills
    // in the default when it reads the output.
    const { restore, ...rest } = after;
    const saved = isDeepStrictEqual(restore, neverRestored) ? rest : after;
    const completed = { ...saved, admissions: cluster.admissions, serial, keys: fingerprints, ...history };
    const key = cluster.etcdSnapshotsKey ?? last.etcdSnapshotsKey;
    return {
        cluster,
        platform,
        keyOutput: key === undefined ? {} : { etcdSnapshotsKey: pulumi.secret(key) },
        appsOutput: appsOutput(config, platform),
        anchor: record.anchor,
        isKnown: before !== undefined,
        access: clusterAccess({
            config,
            platform,
            kubeconfig: cluster.kubeconfig,
            prefix,
            isWhole,
            last: last.access ?? undefined,
        }),
        facts: isWhole.apply((whole) => pulumi.output(whole ? completed : last.facts)),
        nodes:
            last.nodes === undefined
                ? cluster.nodes
                : isWhole.apply((whole) => pulumi.output(whole ? cluster.nodes : (last.nodes ?? []))),
    };
}

/** Waits until the cluster is deployed. Returns false if a step failed, or `--target` or `--exclude` skipped it. */
async function isWholeUpdate(
    record: StateRecord,
    allRan: () => Promise<boolean>,
    component: pulumi.Resource | undefined,
): Promise<boolean> {
    const isWhole = pulumi.runtime.isDryRun() || ((await record.isCurrent) && (await allRan()));
    if (!isWhole) {
        await advise(
            "some of the cluster's resources failed or were skipped, so the change is not recorded as deployed and stays pending; unless you are destroying the cluster, run pulumi up without --target or --exclude to finish it",
            component,
        );
    }
    return isWhole;
}
