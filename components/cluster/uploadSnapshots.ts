import * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../config/clusterConfig";
import { proxyOf } from "../../config/proxy";
import { SnapshotUploads } from "../etcd/s3/uploads";
import type { Node } from "../node/node";
import { snapshotKey } from "../pki/encryptionKeys";
import type { Pki } from "../pki/pki";
import type { Platform } from "../platforms/platform";

interface UploadArgs {
    readonly config: ClusterConfig;
    readonly platform: Platform;
    readonly pki: Pki;
    readonly controlPlanes: readonly Node[];
}

/** Sets up the upload of etcd snapshots to S3, if configured. Returns the snapshots' encryption key. */
export function uploadSnapshots(
    name: string,
    { config, platform, pki, controlPlanes }: UploadArgs,
    parent: pulumi.Resource,
): pulumi.Output<string> | undefined {
    const { etcdSnapshots: settings, etcdSnapshotsLogin: login, etcdSnapshotsKey: ownKey } = config;
    const { to, endpoint } = settings;
    if (to === undefined) {
        return undefined;
    }
    const key = pulumi.secret(pulumi.output(ownKey ?? pki.encryptionSeed.apply(snapshotKey)));
    const withEtcd = config.etcd === "stacked" ? "control-plane" : "etcd";
    const { grants = [], ...defaults } = (endpoint === undefined ? platform.s3 : undefined) ?? {};
    new SnapshotUploads(
        name,
        {
            machines: platform.machines.filter(({ role }) => role === withEtcd),
            destination: { ...defaults, ...settings, to, login, proxy: proxyOf(config) },
            key,
            dependsOn: [...controlPlanes.flatMap(({ member }) => member ?? []), ...grants],
        },
        { parent },
    );
    return key;
}
