import * as pulumi from "@pulumi/pulumi";
import { defaultRegion, placeOf, prefixOf, type S3Login, type S3Server } from "../../../config/values/s3";
import { type HttpProxy, throughProxy } from "../../machine/httpProxy";
import { type Machine, resourceNameOf } from "../../machine/machine";
import { reversibleStep } from "../../machine/overSsh";
import { Script } from "../../machine/script";

const upload = new Script("components/etcd/s3/etcd-upload.sh", "aws-api.sh", "s3.sh");
const install = new Script("components/etcd/s3/install-upload.sh", "timer.sh");

/** Where machines send their snapshots. */
export interface Destination extends S3Server {
    /** `s3://bucket/folder` */
    readonly to: string;
    /** Undefined for the role of their instance. */
    readonly login: S3Login | undefined;
    readonly proxy?: HttpProxy | undefined;
}

export interface SnapshotUploadsArgs {
    /** Those with a member of etcd. */
    readonly machines: readonly Machine[];
    readonly destination: Destination;
    /** Encrypts the snapshots. Secret. */
    readonly key: pulumi.Output<string>;
    /** After these the machines can take snapshots, and may write to the bucket. */
    readonly dependsOn: readonly pulumi.Resource[];
}

/** Each machine sends its snapshots of etcd to S3, encrypted. */
export class SnapshotUploads extends pulumi.ComponentResource {
    constructor(name: string, args: SnapshotUploadsArgs, opts: pulumi.ComponentResourceOptions) {
        const { machines, destination, key, dependsOn } = args;
        const { to, endpoint, region, login } = destination;
        super("kubeadm:index:SnapshotUploads", name, { to, endpoint, region }, opts);
        for (const machine of machines) {
            const values = {
                NODE: machine.name,
                UPLOAD_SCRIPT: key.apply((text) => uploadCommand(machine.name, destination, text)),
                // A new policy of IAM takes a while to count.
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

/** The command `etcd-upload` of a machine, with its secrets in it. */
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
        // Of aws-api.sh it uses the metadata service alone.
        PARAMETER: "none",
    };
    const step = throughProxy(destination.proxy, { script: upload, values });
    return `#!/usr/bin/env bash\n${step.script.render(step.values)}`;
}

/** What the URLs of the objects begin with. AWS's certificate is for no bucket with a dot in its name. */
export function folderUrl({ to, endpoint, region = defaultRegion }: Omit<Destination, "login">): string {
    const place = placeOf(to);
    const ofAws = `s3.${region}.amazonaws.com`;
    return endpoint === undefined && !place.bucket.includes(".")
        ? `https://${place.bucket}.${ofAws}/${prefixOf(place)}`
        : `${endpoint ?? `https://${ofAws}`}/${place.bucket}/${prefixOf(place)}`;
}
