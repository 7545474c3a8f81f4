import { X509Certificate } from "node:crypto";

/** A systemd service. */
export interface Service {
    readonly name: string;
    /** systemd's ActiveState. */
    readonly state: string;
    /** Version of the running process; empty if the service is not running. */
    readonly running: string;
    /** Version of the binary on disk; empty if it is not installed. */
    readonly installed: string;
}

/** A running control plane container. */
export interface Component {
    readonly name: string;
    readonly tag: string;
    /** Whether the component's health endpoint reports success. */
    readonly isReady: boolean;
}

export interface Certificate {
    readonly file: string;
    /** When the certificate expires; undefined if the file cannot be parsed. */
    readonly end: Date | undefined;
}

/** A backend server, as HAProxy's statistics report it. */
export interface Backend {
    readonly name: string;
    /** UP, DOWN, MAINT, … */
    readonly state: string;
    /** The result of HAProxy's last health check, such as L7OK or L4CON. */
    readonly check: string;
}

/** Whether HAProxy routes requests to a server. A server in state "UP 1/2" failed a check but still gets requests. */
export function isUp({ state }: Pick<Backend, "state">): boolean {
    return /^UP\b/.test(state);
}

/**
 * An etcd member's JSON responses, under the keys `status`, `members`, `alarms` and `read`. If a request failed, the
 * key `error` holds the error message.
 */
export type EtcdAnswers = Readonly<Record<string, string>>;

/** The state of etcd snapshots on a machine. */
export interface Snapshots {
    /** systemd's ActiveState of the snapshot timer; empty if snapshots are not scheduled. */
    readonly schedule: string;
    /**
     * systemd's Result of the last scheduled snapshot. It is "success" if none has run yet, and empty if snapshots are
     * not scheduled.
     */
    readonly lastRun: string;
    /** When the newest snapshot was taken; undefined when there is none. */
    readonly newest: Date | undefined;
    /** systemd's Result of the last upload to S3; absent if uploads are not configured. */
    readonly lastUpload?: string;
}

/** The parts of a node's networking that its pods depend on. */
export interface Network {
    /** Whether kube-proxy's rules for Services exist. */
    readonly hasServices: boolean;
    /** Whether flannel's masquerade rules exist. */
    readonly hasMasquerade: boolean;
    /** Whether cluster DNS responds on its Service IP. */
    readonly hasDns: boolean;
    /** Whether the node has the netfilter rules that enforce NetworkPolicies. */
    readonly hasPolicies: boolean;
}

/** A file that was changed or deleted after `pulumi up` wrote it, or a static pod manifest that someone else added. */
export interface ChangedFile {
    readonly path: string;
    readonly state: "changed" | "missing" | "unknown";
}

export interface Disk extends Readonly<Record<"bytes" | "freeBytes" | "inodes" | "freeInodes", number>> {
    readonly mount: string;
}

/** When the CLI requested a machine's report and when it received it, as Unix time in milliseconds. */
export type RequestTimes = Readonly<Record<"sent" | "received", number>>;

/** The state of a machine's operating system. Each field is absent if there is nothing to report. */
interface SystemReport {
    /** The services that would not start after a reboot. */
    readonly disabledServices?: readonly string[];
    /** The expected files that are missing or empty. */
    readonly absentFiles?: readonly string[];
    readonly sysctls?: Readonly<Record<string, string>>;
    readonly hasUnwantedSwap?: true;
    /** The subnet of the bridge cni0. */
    readonly bridgeSubnet?: string;
    readonly disks?: readonly Disk[];
    /**
     * Lower and upper bounds, in seconds, on how far the machine's clock is ahead of this computer's. It is a range
     * because the clock is read at an unknown moment during the SSH call.
     */
    readonly clockOffset?: Readonly<Record<"least" | "most", number>>;
}

/** The output of inspect.sh on one machine. */
export interface MachineReport extends SystemReport {
    readonly services: readonly Service[];
    readonly components: readonly Component[];
    readonly certificates: readonly Certificate[];
    /** Undefined on a machine without etcd. */
    readonly etcd: EtcdAnswers | undefined;
    /** Undefined if the machine has no etcd snapshots and no snapshot timer. */
    readonly snapshots: Snapshots | undefined;
    /** Undefined on a machine that is not a node. */
    readonly network: Network | undefined;
    /**
     * Whether the kubelet holds the logind lock that delays a shutdown. Absent if shutdownGracePeriod is unset or
     * logind does not respond.
     */
    readonly delaysShutdown?: boolean;
    /** Present if installed OS updates require a reboot. */
    readonly needsReboot?: true;
    /** Present if the machine has the marker file that records which cluster it belongs to. */
    readonly isClaimed?: true;
    readonly backends: readonly Backend[];
    /** Whether the machine currently holds the API server's virtual IP; undefined if it is not set up to hold it. */
    readonly hasVirtualAddress: boolean | undefined;
    /** The number of files checked for manual edits; undefined if `pulumi up` saved no checksums on the machine. */
    readonly recordedFiles: number | undefined;
    readonly changedFiles: readonly ChangedFile[];
    /** Checks that could not be run on the machine, with their errors. */
    readonly problems: readonly string[];
}

/** Parses the output of inspect.sh. Throws if it is truncated or has an unknown line. */
export function parseReport(text: string, times?: RequestTimes): MachineReport {
    const lines = text
        .split("\n")
        .filter((line) => line !== "")
        .map((line) => line.split("\t").map((field) => (field === "-" ? "" : field)));
    if (lines.at(-1)?.[0] !== "end") {
        throw new Error("the health report is truncated");
    }
    const kinds = [
        "service",
        "component",
        "certificate",
        "etcd",
        "snapshots",
        "network",
        "shutdown",
        "reboot",
        "claim",
        "backend",
        "address",
        "record",
        "file",
        ...["disabled", "absent", "sysctl", "swap", "bridge", "disk", "clock"],
        "error",
        "end",
    ];
    const unexpected = lines.find(([kind = ""]) => !kinds.includes(kind));
    if (unexpected !== undefined) {
        throw new Error(`the health report has an unexpected line "${unexpected.join(" ").slice(0, 80)}"`);
    }
    const of = (kind: string): string[][] => lines.filter(([first]) => first === kind).map((fields) => fields.slice(1));
    const etcd = of("etcd").map(([what = "", answer = ""]) => [what, answer] as const);
    const [record] = of("record");
    const [snapshots] = of("snapshots");
    const [network] = of("network");
    const [shutdown] = of("shutdown");
    const [address] = of("address");
    return {
        services: of("service").map(([name = "", state = "", running = "", installed = ""]) => ({
            name,
            state,
            running,
            installed,
        })),
        components: of("component").map(([name = "", tag = "", ready = ""]) => ({
            name,
            tag,
            isReady: ready === "yes",
        })),
        certificates: of("certificate").map(([file = "", content = ""]) => ({ file, end: expiryOf(content) })),
        etcd: etcd.length === 0 ? undefined : Object.fromEntries(etcd),
        snapshots: snapshots === undefined ? undefined : snapshotsOf(snapshots),
        network: network === undefined ? undefined : networkOf(network),
        ...(shutdown === undefined ? {} : { delaysShutdown: shutdown[0] === "yes" }),
        ...(of("reboot").length === 0 ? {} : { needsReboot: true as const }),
        ...(of("claim").length === 0 ? {} : { isClaimed: true as const }),
        backends: of("backend").map(([name = "", state = "", check = ""]) => ({ name, state, check })),
        hasVirtualAddress: address === undefined ? undefined : address[0] === "yes",
        recordedFiles: record?.[0] === undefined || record[0] === "" ? undefined : Number(record[0]),
        changedFiles: of("file").map(([state = "", path = ""]) => ({ path, state: fileState(state) })),
        problems: of("error").map(([what = "", why = ""]) => `${what}: ${why}`),
        ...systemOf(of, times),
    };
}

function systemOf(of: (kind: string) => string[][], times: RequestTimes | undefined): SystemReport {
    const [started, ended = 0] = of("clock").flat().map(Number);
    const [bridgeSubnet = ""] = of("bridge").flat();
    const lists = {
        disabledServices: of("disabled").flat(),
        absentFiles: of("absent").flat(),
        sysctls: Object.fromEntries(of("sysctl").map(([name = "", value = ""]) => [name, value])),
        disks: of("disk").map((fields): Disk => {
            const [bytes = 0, freeBytes = 0, inodes = 0, freeInodes = 0] = fields.map(Number);
            return { mount: fields[4] ?? "", bytes, freeBytes, inodes, freeInodes };
        }),
    } satisfies SystemReport;
    return {
        ...Object.fromEntries(Object.entries(lists).filter(([, list]) => Object.keys(list).length > 0)),
        ...(of("swap").length === 0 ? {} : { hasUnwantedSwap: true }),
        ...(bridgeSubnet === "" ? {} : { bridgeSubnet }),
        ...(started === undefined || times === undefined
            ? {}
            : { clockOffset: { least: ended - times.received / 1000, most: started - times.sent / 1000 } }),
    };
}

/** The expiry date of a certificate that is given as base64-encoded PEM or DER. */
function expiryOf(content: string): Date | undefined {
    try {
        return new Date(new X509Certificate(Buffer.from(content, "base64")).validTo);
    } catch {
        return undefined;
    }
}

/** Parses the snapshot fields of a report. The time comes from the file name: etcd-20261121T130049Z-scheduled.db. */
function snapshotsOf([schedule = "", lastRun = "", file = "", lastUpload]: readonly string[]): Snapshots {
    const time = /^etcd-(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z-/.exec(file);
    const [year, month, day, hour, minute, second] = time?.slice(1) ?? [];
    const newest = time === null ? undefined : new Date(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
    return { schedule, lastRun, newest, ...(lastUpload === undefined ? {} : { lastUpload }) };
}

function networkOf(answers: readonly string[]): Network {
    const [hasServices = false, hasMasquerade = false, hasDns = false, hasPolicies = false] = answers.map(
        (answer) => answer === "yes",
    );
    return { hasServices, hasMasquerade, hasDns, hasPolicies };
}

function fileState(text: string): ChangedFile["state"] {
    return text === "changed" || text === "missing" ? text : "unknown";
}
