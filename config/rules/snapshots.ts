import type { ClusterConfig } from "../clusterConfig";
import type { PlatformTraits } from "../platformTraits";
import { isInS3 } from "../values/s3";
import { intervals, minutesOf } from "../values/snapshots";

const maxKept = 1000;

/** Validates the snapshot interval and retention count. */
export function snapshotRules({ etcdSnapshots: { every, keep } }: ClusterConfig): string[] {
    return [
        ...(every === "never" || minutesOf(every) !== undefined
            ? []
            : [`etcdSnapshots: every: "${every}" is not a supported interval; use ${intervals.join(", ")} or never`]),
        ...(keep >= 1 && keep <= maxKept ? [] : [`etcdSnapshots: keep: ${keep} is not between 1 and ${maxKept}`]),
    ];
}

/** Checks that the S3 settings let the machines upload etcd snapshots, and let this computer download them. */
export function bucketRules(config: ClusterConfig, { hasRolesOfAws = false }: PlatformTraits): string[] {
    const { to, endpoint, region, ca } = config.etcdSnapshots;
    const { etcdSnapshotsLogin: login, etcdSnapshotsReadLogin: readLogin = login, restoreFrom = "" } = config;
    const [writes, reads, isOwn] = [to !== undefined, isInS3(restoreFrom), endpoint !== undefined];
    const rules: readonly (readonly [isBroken: boolean, problem: string])[] = [
        [
            !writes && !reads && (isOwn || region !== undefined),
            "etcdSnapshots: endpoint or region is set, but no bucket is given; set etcdSnapshots.to (for example s3://backups/prod)",
        ],
        [
            // Require an access key for a custom S3 endpoint, because the machines' IAM role is only for AWS.
            writes && login === undefined && (isOwn || !hasRolesOfAws),
            missing("etcdSnapshotsLogin", `writing to ${to ?? ""}`),
        ],
        [
            // Without an access key, this computer's AWS credentials would be used with the custom S3 endpoint.
            !writes && reads && isOwn && readLogin === undefined,
            missing("etcdSnapshotsReadLogin", `reading ${restoreFrom}`),
        ],
        [
            writes && !isOwn && !hasRolesOfAws && region === undefined,
            `etcdSnapshots: ${to ?? ""} needs an AWS region or the endpoint of another S3 service; set etcdSnapshots.region or etcdSnapshots.endpoint`,
        ],
        [
            ca !== undefined && endpoint?.startsWith("https:") !== true,
            "etcdSnapshots: ca requires an https:// endpoint; set etcdSnapshots.endpoint, or remove etcdSnapshots.ca",
        ],
    ];
    return rules.flatMap(([isBroken, problem]) => (isBroken ? [problem] : []));
}

function missing(key: string, use: string): string {
    return `${key}: ${use} requires an access key; set it with npm run pulumi -- config set --secret ${key} < FILE, where FILE contains {accessKeyId: ID, secretAccessKey: KEY}`;
}
