/** The newest benchmark that kube-bench supports. The check numbers below refer to it. */
export const benchmark = "cis-1.12";

/** The result of one CIS check on one machine. */
export interface Check {
    readonly machine: string;
    readonly number: string;
    readonly text: string;
    /** PASS, FAIL, INFO or WARN. WARN means that the check needs manual review. */
    readonly status: string;
}

interface Results {
    readonly Controls?: readonly {
        readonly tests: readonly {
            readonly results: readonly {
                readonly test_number: string;
                readonly test_desc: string;
                readonly status: string;
            }[];
        }[];
    }[];
}

/** The checks that fail in every cluster, each with its reason. */
const knownFailures: Readonly<Record<string, string>> = {
    "1.1.12": "expected: kubeadm runs etcd as root, so root owns etcd's data directory. No other user can read it",
};

/** The checks that pass only if the cluster sets `hardened: true`. */
const passWhenHardened = ["1.2.5", "1.2.15", "1.2.16", "1.2.17", "1.2.18", "1.2.19", "1.2.30", "1.3.2", "1.4.1"];

/** Parses the output of `kube-bench --json`. Throws if it contains no check. */
export function checksIn(machine: string, json: string): Check[] {
    const { Controls = [] } = JSON.parse(json || "{}") as Results;
    const results = Controls.flatMap(({ tests }) => tests.flatMap((group) => group.results));
    if (results.length === 0) {
        throw new Error(`kube-bench ran no checks on ${machine}`);
    }
    return results.map(({ test_number: number, test_desc: text, status }) => ({ machine, number, text, status }));
}

/**
 * Formats the CIS results: totals for each machine, then each failed check with its reason, if one is known.
 * `unexplained` is the number of failed checks without a known reason.
 */
export function reportOf(checks: readonly Check[], isHardened: boolean): { text: string; unexplained: number } {
    const counts = [...new Set(checks.map(({ machine }) => machine))].map((name) => {
        const count = (wanted: string) =>
            checks.filter(({ machine, status }) => machine === name && status === wanted).length;
        return `${name}: ${count("PASS")} PASS, ${count("FAIL")} FAIL, ${count("WARN")} WARN`;
    });
    const failed = checks.filter(({ status }) => status === "FAIL");
    const failures = [...new Map(failed.map(({ number, text }) => [number, text]))].map(([number, text]) => ({
        title: `FAIL ${number} ${text}`,
        machines: failed.filter((check) => check.number === number).map(({ machine }) => machine),
        reason:
            knownFailures[number] ??
            (!isHardened && passWhenHardened.includes(number) ? "would pass if you set hardened: true" : undefined),
    }));
    const lines = failures.map(
        ({ title, machines, reason }) => `${title}\n  on ${machines.join(", ")}\n  ${reason ?? "NOT EXPLAINED"}`,
    );
    const unexplained = failures.filter(({ reason }) => reason === undefined).length;
    const summary = `${benchmark}: ${failures.length} failed, ${unexplained} of them for no known reason`;
    return { text: [counts.join("\n"), ...lines, summary].join("\n\n"), unexplained };
}
