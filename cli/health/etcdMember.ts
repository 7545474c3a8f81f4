import type { EtcdAnswers } from "./report";

/** An entry of etcd's member list. */
export interface ListedMember {
    readonly id: string;
    /** Empty until the member has started for the first time. */
    readonly name: string;
    readonly isLearner: boolean;
}

export interface Alarm {
    readonly memberId: string;
    /** NOSPACE or CORRUPT. */
    readonly name: string;
}

/** The status that an etcd member reports. */
export interface EtcdMember {
    readonly id: string;
    readonly clusterId: string;
    /** "0" or empty if there is no leader. */
    readonly leaderId: string;
    readonly version: string;
    readonly sizeBytes: number;
    /** The database size at which etcd rejects writes. */
    readonly quotaBytes: number;
    readonly members: readonly ListedMember[];
    readonly alarms: readonly Alarm[];
    /** The member's errors, or why it did not respond; empty if it is healthy. */
    readonly problem: string;
}

const defaultQuotaBytes = 2 * 1024 ** 3;

/** Parses a member's status from the responses of etcd's JSON gateway. */
export function etcdMember(answers: EtcdAnswers): EtcdMember {
    try {
        return readAnswers(answers);
    } catch {
        return readAnswers({ error: "the response is not valid etcd JSON" });
    }
}

/** Parses responses from etcd's JSON gateway, which omits zero fields and encodes 64-bit numbers as strings. */
function readAnswers(answers: EtcdAnswers): EtcdMember {
    const status = fieldsOf(answers["status"]);
    const header = new Map<string, unknown>(Object.entries(status.get("header") ?? {}));
    // etcd repeats its alarms in the `errors` list. Ignore NOSPACE here, since it is reported as an alarm.
    const errors = listOf(status, "errors")
        .map(String)
        .filter((error) => !error.includes("NOSPACE"));
    return {
        id: textOf(header, "member_id"),
        clusterId: textOf(header, "cluster_id"),
        leaderId: textOf(status, "leader"),
        version: textOf(status, "version"),
        sizeBytes: Number(textOf(status, "dbSize")),
        quotaBytes: Number(textOf(status, "dbSizeQuota")) || defaultQuotaBytes,
        members: objectsOf(answers["members"], "members").map((each) => ({
            id: textOf(each, "ID"),
            name: textOf(each, "name"),
            isLearner: each.get("isLearner") === true,
        })),
        alarms: objectsOf(answers["alarms"], "alarms").map((each) => ({
            memberId: textOf(each, "memberID"),
            name: textOf(each, "alarm"),
        })),
        problem: answers["error"] ?? errors.join(", "),
    };
}

function objectsOf(answer: string | undefined, name: string): ReadonlyMap<string, unknown>[] {
    return listOf(fieldsOf(answer), name).map((each) => new Map(Object.entries(each ?? {})));
}

function listOf(fields: ReadonlyMap<string, unknown>, name: string): readonly unknown[] {
    const value = fields.get(name);
    return Array.isArray(value) ? value : [];
}

function textOf(fields: ReadonlyMap<string, unknown>, name: string): string {
    const value = fields.get(name);
    return typeof value === "string" ? value : "";
}

function fieldsOf(answer: string | undefined): ReadonlyMap<string, unknown> {
    const value: unknown = answer === undefined ? {} : JSON.parse(answer);
    return new Map(Object.entries(value ?? {}));
}
