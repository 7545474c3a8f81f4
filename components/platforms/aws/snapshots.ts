import * as iam from "@pulumi/aws/iam";
import type * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { parseS3Url, prefixOf } from "../../../config/values/s3";
import type { AwsIam } from "./iam";
import { policy } from "./policy";

/**
 * The S3 folder to which machines upload snapshots using their IAM role. Undefined if uploads are off, or if the
 * machines use an access key instead.
 */
export function roleUploadFolder({ etcdSnapshots, etcdSnapshotsLogin }: ClusterConfig): string | undefined {
    return etcdSnapshotsLogin === undefined ? etcdSnapshots.to : undefined;
}

/** Allows etcd's machines to upload new snapshots to S3, but not to read, delete or overwrite snapshots. */
export function grantUploads(
    name: string,
    config: ClusterConfig,
    { roles, region }: { readonly roles: AwsIam; readonly region: string },
    opts: pulumi.CustomResourceOptions,
): iam.RolePolicy[] {
    const folder = roleUploadFolder(config);
    if (folder === undefined) {
        return [];
    }
    const place = parseS3Url(folder);
    const statement = {
        Effect: "Allow",
        Action: "s3:PutObject",
        Resource: `arn:${partitionOf(region)}:s3:::${place.bucket}/${prefixOf(place)}etcd-*`,
        Condition: { Null: { "s3:if-none-match": "false" } },
    };
    const role = roles.role(config.etcd === "stacked" ? "controlPlane" : "etcd");
    return [new iam.RolePolicy(name, { role, policy: policy([statement]) }, opts)];
}

/**
 * Returns the ARN partition for an IAM policy: "aws" in commercial regions. All other regions get "*", which matches
 * any partition, such as aws-cn or aws-us-gov.
 */
export function partitionOf(region: string): string {
    return /^(?!cn-)[a-z]{2}-[a-z]+-\d+$/.test(region) ? "aws" : "*";
}
