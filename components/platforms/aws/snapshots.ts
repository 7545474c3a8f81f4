import * as iam from "@pulumi/aws/iam";
import type * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { placeOf, prefixOf } from "../../../config/values/s3";
import type { AwsIam } from "./iam";
import { policy } from "./policy";

/** The folder of S3 that machines write to with their role; undefined for none. */
export function folderOfRole({ etcdSnapshots, etcdSnapshotsLogin }: ClusterConfig): string | undefined {
    return etcdSnapshotsLogin === undefined ? etcdSnapshots.to : undefined;
}

/** Lets the machines with a member of etcd add snapshots. They can neither read, nor delete, nor overwrite any. */
export function grantUploads(
    name: string,
    config: ClusterConfig,
    roles: AwsIam,
    opts: pulumi.CustomResourceOptions,
): iam.RolePolicy[] {
    const folder = folderOfRole(config);
    if (folder === undefined) {
        return [];
    }
    const place = placeOf(folder);
    const statement = {
        Effect: "Allow",
        Action: "s3:PutObject",
        Resource: `arn:aws:s3:::${place.bucket}/${prefixOf(place)}etcd-*`,
        Condition: { Null: { "s3:if-none-match": "false" } },
    };
    const role = roles.role(config.etcd === "stacked" ? "controlPlane" : "etcd");
    return [new iam.RolePolicy(name, { role, policy: policy([statement]) }, opts)];
}
