import * as pulumi from "@pulumi/pulumi";
import { defaultRegion, parseS3Url, prefixOf, type S3Login, type S3Server } from "../../../config/values/s3";
import { type HttpProxy, throughProxy } from "../../machine/httpProxy";
import { type Machine, resourceNameOf } from "../../machine/machine";
import { reversibleStep } from "../../machine/overSsh";
import { Script } from "../../machine/script";

const upload = new Script("components/etcd/s3/etcd-upload.sh", "aws-api.sh", "s3.sh");
const install = new Script("components/etcd/s3/install-upload.sh", "timer.sh");

/** The S3 location to which machines upload their snapshots. */
export interface Destination extends S3Server {
    /** The destination folder, as `s3://bucket/folder`. */
    readonly to: string;
    /** The S3 credentials; undefined to use the IAM role of the instance. */
    readonly login: S3Login | undefined;
    readonly proxy?: HttpProxy | undefined;
}

export interface SnapshotUploadsArgs {
    /** The machines that run an etcd member. */
    readonly machines: readonly Machine[];
    readonly destination: Destination;
    /** The key that encrypts the snapshots. Secret. */
    readonly key: pulumi.Output<string>;
    /** The resources to wait for, such as the control planes and the bucket's IAM permissions. */
    readonly dependsOn: readonly pulumi.Resource[];
}

/** Makes each machine upload its etcd snapshots to S3, encrypted. */
export class SnapshotUploads extends pulumi.ComponentResource {
    constructor(name: string, args: SnapshotUploadsArgs, opts: pulumi.ComponentResourceOptions) {
        const { machines, destination, key, dependsOn } = args;
        const { to, endpoint, region, login } = destination;
        super("kubeadm:index:SnapshotUploads", name, { to, endpoint, region }, opts);
        for (const machine of machines) {
            const values = {
                NODE: machine.name,
                UPLOAD_SCRIPT: key.apply((text) => uploadCommand(machine.name, destination, text)),
                // How long to retry the test upload. Wait longer if the machine uses its IAM role, because newly
                // granted IAM permissions take time to apply.
                PATIENCE_SECONDS: login === undefined ? 120 : 5,
            };
            reversibleStep(
                `${resourceNameOf(machine)}-upload`,
                { machine, script: install, values },
                { parent: this, dependsOn: [...dependsOn] },
            );
        }
        this.registerOutputs();
    }
}

/** Returns the text of a machine's `etcd-upload` script, which embeds the encryption key and any S3 credentials. */
export function uploadCommand(machine: string, destination: Destination, key: string): string {
    const { to, region = defaultRegion, ca = "", login } = destination;
    const { origin, pathname } = new URL(folderUrl(destination));
    const values = {
        NODE: machine,
        TO: to,
        ENDPOINT: origin,
        FOLDER_PATH: pathname,
        REGION: region,
        CA: ca,
        ACCESS_KEY_ID: login?.accessKeyId ?? "",
        SECRET_ACCESS_KEY: login?.secretAccessKey ?? "",
        KEY: key,
    };
    const step = throughProxy(destination.proxy, { script: upload, values });
    return `#!/usr/bin/env bash\n${step.script.render(step.values)}`;
}

/**
 * The URL of the S3 folder that holds the snapshots. If the bucket name contains a dot, the URL is path-style, because
 * AWS's wildcard certificate does not cover such a host name.
 */
export function folderUrl({ to, endpoint, region = defaultRegion }: Omit<Destination, "login">): string {
    const place = parseS3Url(to);
    const ofAws = `s3.${region}.amazonaws.com`;
    return endpoint === undefined && !place.bucket.includes(".")
        ? `https://${place.bucket}.${ofAws}/${prefixOf(place)}`
        : `${endpoint ?? `https://${ofAws}`}/${place.bucket}/${prefixOf(place)}`;
}
