import type { Described } from "../../stack/described";
import type { Finding } from "../finding";
import { reportOf, type Observation } from "../observation";
import type { Rule } from "./rule";

const dayMilliseconds = 24 * 60 * 60 * 1000;

export function daysBetween(from: Date, to: Date): number {
    return Math.floor((to.getTime() - from.getTime()) / dayMilliseconds);
}

/** Lists the certificates on all machines, plus the kubeconfig's client certificate (with `machine: "cluster"`). */
export function certificatesOf(
    { machines }: Described,
    seen: Observation,
): { readonly machine: string; readonly file: string; readonly end: Date | undefined }[] {
    const onMachines = machines.flatMap(({ name: machine }) =>
        (reportOf(seen, machine)?.certificates ?? []).map(({ file, end }) => ({ machine, file, end })),
    );
    return [...onMachines, { machine: "cluster", file: "kubeconfig", end: seen.kubeconfigEnd }];
}

/** Reports certificates that expire soon or cannot be read. */
export const certificateRule: Rule = (described, seen, { certificateDays }) => {
    return certificatesOf(described, seen).flatMap(({ machine, file, end }): Finding[] => {
        const finding = { section: "certificates", subject: machine } as const;
        if (end === undefined) {
            const what = `the certificate in ${file} cannot be read`;
            return [
                { ...finding, severity: "unknown", what, repair: "inspect the file with openssl x509 -text -in FILE" },
            ];
        }
        const days = daysBetween(seen.at, end);
        return days < certificateDays
            ? [{ ...finding, severity: "wrong", what: `${file} ${expiry(days, end)}`, repair: renewal(file) }]
            : [];
    });
};

function expiry(days: number, end: Date): string {
    const date = end.toISOString().slice(0, 10);
    if (days < 0) {
        return `expired on ${date}`;
    }
    return `expires in ${days === 1 ? "1 day" : `${days} days`}, on ${date}`;
}

/** How to renew a certificate, by its path. The first match applies. */
const renewals: readonly (readonly [RegExp, string])[] = [
    [/^kubeconfig$/, "run npm start, which reissues this certificate once it is within a month of expiry"],
    [
        /\/kubelet-[a-z]+-current\.pem$/,
        "the kubelet should renew this certificate automatically; to see why it has not, run journalctl -u kubelet",
    ],
    [/\/(?:[a-z-]*-)?ca(?:-signer)?\.crt$/, "rotate all keys before the CA expires (docs/tasks/keys.md)"],
    [
        /^\/etc\/kubernetes\/(?:pki\/(?:kubelet|apiserver|apiserver-[a-z]+-client|front-proxy-client|etcd\/[a-z-]+)\.crt|[a-z-]+\.conf)$/,
        "run npm start to renew certificates that expire within the number of days set in renewCertificatesBefore",
    ],
    [/^\/etc\/kubernetes\//, "kubeadm does not manage this certificate; replace it yourself"],
];

function renewal(file: string): string {
    return renewals.find(([pattern]) => pattern.test(file))?.[1] ?? "run npm start to renew this certificate";
}
