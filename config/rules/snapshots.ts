import type { ClusterConfig } from "../clusterConfig";
import type { PlatformTraits } from "../platformTraits";
import { isInS3 } from "../values/s3";
import { intervals, minutesOf } from "../values/snapshots";

const most = 1000;

/** How often, and how many. */
export function snapshotRules({ etcdSnapshots: { every, keep } }: ClusterConfig): string[] {
    return [
        ...(every === "never" || minutesOf(every) !== undefined
            ? []
            : [`etcdSnapshots: every "${every}" is not known; use ${intervals.join(", ")} or never`]),
        ...(keep >= 1 && keep <= most ? [] : [`etcdSnapshots: keep ${keep} is not between 1 and ${most}`]),
    ];
}

/** Whether machines can write to the bucket, and this computer can read it. Credentials of AWS go to no other server. */
export function bucketRules(config: ClusterConfig, { hasRolesOfAws = false }: PlatformTraits): string[] {
    const { to, endpoint, region, ca } = config.etcdSnapshots;
    const { etcdSnapshotsLogin: login, etcdSnapshotsReadLogin: readLogin = login, restoreFrom = "" } = config;
    const [writes, reads, isOwn] = [to !== undefined, isInS3(restoreFrom), endpoint !== undefined];
    const rules: readonly (readonly [isBroken: boolean, problem: string])[] = [
        [
            !writes && !reads && (isOwn || region !== undefined),
            "etcdSnapshots: it says which S3, and no bucket; add for example to: s3://backups/prod",
        ],
        [
            writes && login === undefined && (isOwn || !hasRolesOfAws),
            missing("etcdSnapshotsLogin", `writing to ${to ?? ""}`),
        ],
        [
            !writes && reads && isOwn && readLogin === undefined,
            missing("etcdSnapshotsReadLogin", `reading ${restoreFrom}`),
        ],
        [
            writes && !isOwn && !hasRolesOfAws && region === undefined,
            `etcdSnapshots: ${to ?? ""} has neither a region of AWS nor the endpoint of another S3; add one of them`,
        ],
        [
            ca !== undefined && endpoint?.startsWith("https:") !== true,
            "etcdSnapshots: ca is for an endpoint with https://; add one, or take ca out",
        ],
    ];
    return rules.flatMap(([isBroken, problem]) => (isBroken ? [problem] : []));
}

function missing(key: string, use: string): string {
    return `${key}: ${use} takes one; npm run pulumi -- config set --secret ${key} < FILE, with {accessKeyId: ID, secretAccessKey: KEY} in it`;
}
