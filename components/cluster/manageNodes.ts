import type * as pulumi from "@pulumi/pulumi";
import { ingressNodes, traefikOf } from "../../config/addons";
import { poolsOf } from "../../config/pools";
import { customNames } from "../../config/rules/customNames";
import { LoadBalancer } from "../loadBalancer/loadBalancer";
import { opensslTrustAnchors } from "../loadBalancer/trustAnchors";
import type { Node } from "../node/node";
import { userDataOf } from "../node/userData";
import { declareSize, upgradeGate } from "./adminSteps";
import { clusterAddons } from "./clusterAddons";
import type { PhaseArgs } from "./clusterArgs";
import { completeRotation } from "./completeRotation";
import { encryptSecrets } from "./encryptSecrets";
import { initialize } from "./initialize";
import { joinAll } from "./joinAll";
import { optionalAddons } from "./optionalAddons";
import { removalMarker } from "./restore";
import { uploadSnapshots } from "./uploadSnapshots";

export interface ManagedNodes {
    /** The resources to wait for before using kubectl. */
    readonly clusterSteps: readonly pulumi.Resource[];
    /** Depend on these resources to wait until all nodes are Ready. */
    readonly members: readonly pulumi.CustomResource[];
    readonly controlPlanes: readonly Node[];
    readonly etcdSnapshotsKey?: pulumi.Output<string> | undefined;
}

/** Declares the resources that set up the load balancers, etcd, the nodes and the addons, in dependency order. */
export function manageNodes(phase: PhaseArgs, kubectl: readonly pulumi.Resource[]): ManagedNodes {
    const { name, parent, config, platform, context, machines, exists } = phase;
    const balancers = loadBalancers(phase);
    platform.whenBalancing?.(balancers);
    // Depend on the machines only in a new cluster. Later, replacing a machine could create a dependency cycle.
    const markerDependencies = exists ? [] : platform.machines.map(({ resource }) => resource);
    // An etcd restore deletes this marker, which makes Pulumi skip draining the old nodes.
    const marker = removalMarker(`${name}-evictions`, phase.data, markerDependencies, { parent });
    const initialized = initialize(phase, marker);
    const { controlPlanes, etcd, record } = initialized;

    const clusterSteps = [record, ...balancers, ...(platform.movingEndpoint ?? []), ...kubectl];
    const after = (...more: readonly pulumi.Resource[]) => ({ parent, dependsOn: [...clusterSteps, ...more] });
    const nodes = { pools: poolsOf(config), machines, names: customNames(config) };
    const declared = declareSize(`${name}-declare`, nodes, context, after());
    const gate = upgradeGate(`${name}-upgrade-gate`, context, after(...(etcd?.joined ?? [])));
    const runningEtcd = exists ? (etcd?.settle([gate]) ?? []) : [];
    const addons = clusterAddons(phase, clusterSteps);
    const dependsOn = [declared, ...addons.beforeNodes];
    const joined = joinAll(phase, initialized, { gate, runningEtcd, removalMarker: marker, clusterSteps, dependsOn });
    const members = [...joined.members, ...completeRotation(phase, joined.members)];

    addons.afterNodes({ ...joined, members });
    optionalAddons(phase, [...clusterSteps, ...members]);
    encryptSecrets(`${name}-secrets`, { controlPlanes, members }, context, parent);
    platform.makeSelfJoining?.((pool) => userDataOf(pool, context), members);
    const uploads = { config, platform, pki: context.pki, controlPlanes };
    return {
        clusterSteps,
        members,
        controlPlanes,
        etcdSnapshotsKey: uploadSnapshots(`${name}-uploads`, uploads, parent),
    };
}

function loadBalancers({ name, parent, config, platform, machines, context }: PhaseArgs): LoadBalancer[] {
    const { pki, httpProxy } = context;
    const traefik = traefikOf(config);
    const serving = new Set(ingressNodes(config));
    const shared = {
        ingress: traefik && {
            nodes: machines.filter((machine) => serving.has(machine.name)),
            maxConnections: traefik.maxConnections,
        },
        controlPlanes: machines.filter(({ role }) => role === "control-plane"),
        caCertificate: pki.ca("kubernetes").bundlePem.apply(opensslTrustAnchors),
        settings: config.haproxy,
        hasHealthEndpoint: platform.loadBalancers.length > 1,
        httpProxy,
    };
    return platform.loadBalancers.map(
        (machine) => new LoadBalancer(`${name}-${machine.name}`, { machine, ...shared }, { parent }),
    );
}
