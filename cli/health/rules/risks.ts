import { stopsUpgrade } from "../../../components/changes/risks";
import { type Described, versionOf } from "../../stack/described";
import type { Finding } from "../finding";
import { type Observation, reportOf } from "../observation";
import type { Disk } from "../report";
import type { Rule } from "./rule";

const gibibyte = 1024 ** 3;
const leastFree = {
    ratio: 0.2, // Warn early: the kubelet starts evicting pods at 15% free space.
    bytes: 10 * gibibyte, // With at least this much free space, a low ratio does not fail the health check.
    inodeRatio: 0.1,
};
const skewSeconds = 5;

/** Reports risks to the next update: full disks, clock skew, and objects such as webhooks that could block it. */
export const riskRule: Rule = (described, seen, limits) => [
    ...described.machines.flatMap(({ name }) =>
        (reportOf(seen, name)?.disks ?? []).flatMap((disk) => space(name, disk)),
    ),
    ...clocks(described, seen),
    ...objects(described, seen, limits),
];

const objects: Rule = (described, { risks = { value: [] } }, { upgradeTo }) => {
    const finding = { section: "risks", subject: "cluster" } as const;
    if ("problem" in risks) {
        const what = `webhooks, PodDisruptionBudgets and APIServices could not be read: ${risks.problem}`;
        return [{ ...finding, severity: "unknown", what, repair: "check that the API servers are healthy" }];
    }
    return risks.value.map((risk) => {
        const stops = upgradeTo !== undefined && stopsUpgrade(risk, versionOf(described), upgradeTo);
        return {
            ...finding,
            severity: stops || risk.isFailing ? "wrong" : "note",
            what: stops ? `the upgrade to ${upgradeTo} would stop halfway: ${risk.what}` : risk.what,
            repair: risk.advice,
        };
    });
};

function space(subject: string, { mount, bytes, freeBytes, inodes, freeInodes }: Disk): Finding[] {
    const lacksInodes = freeInodes < leastFree.inodeRatio * inodes;
    const severity = lacksInodes || freeBytes < leastFree.bytes ? "wrong" : "note";
    const shortages = [
        ...(freeBytes < leastFree.ratio * bytes
            ? [`${(freeBytes / gibibyte).toFixed(1)} GiB (${Math.floor((100 * freeBytes) / bytes)} %)`]
            : []),
        ...(lacksInodes ? [`${freeInodes} inodes`] : []),
    ];
    const what = `the file system ${mount} has only ${shortages.join(" and ")} free`;
    const repair = "delete files or enlarge the disk; to see what uses the space, run du -x on the machine";
    return shortages.length === 0 ? [] : [{ severity, section: "risks", subject, what, repair }];
}

/** Reports clock skew. The reference time is the median of the machines' clocks and this computer's clock. */
function clocks({ machines }: Described, seen: Observation): Finding[] {
    const measured = machines.flatMap(({ name }) => {
        const offset = reportOf(seen, name)?.clockOffset;
        return offset === undefined ? [] : [{ name, ...offset }];
    });
    const median = (bound: "least" | "most", round: (index: number) => number): number =>
        [0, ...measured.map((each) => each[bound])].sort((one, other) => one - other)[round(measured.length / 2)] ?? 0;
    const [earliest, latest] = [median("least", Math.floor), median("most", Math.ceil)];
    return measured.flatMap(({ name: subject, least, most }): Finding[] => {
        const seconds = Math.floor(Math.max(least - latest, earliest - most));
        const what = `the clock is at least ${seconds} s ${least > latest ? "ahead" : "behind"}, so new certificates and tokens may be rejected`;
        const repair = "run timedatectl set-ntp true on the machine; also check that it can reach its time servers";
        return seconds > skewSeconds ? [{ severity: "wrong", section: "risks", subject, what, repair }] : [];
    });
}
