import type { Described, DescribedMachine } from "../../stack/described";
import type { Finding } from "../finding";
import { type Fix, reinstall, repairedBy, rerun } from "../fix";
import { type Observation, reportOf } from "../observation";
import { valueOf } from "../result";
import type { Rule } from "./rule";

export const etcdData = "/var/lib/etcd/member";
/** Files that only `kubeadm join` can create. */
export const nodeCredentials = ["/etc/kubernetes/kubelet.conf", "/var/lib/kubelet/pki/kubelet-client-current.pem"];

const binaries = ["kubeadm", "kubelet", "kubectl"];
const runtimeFiles = [
    ...["containerd", "containerd-shim-runc-v2", "ctr"].map((name) => `/usr/local/bin/${name}`),
    "/usr/local/sbin/runc",
    ...["bridge", "host-local", "loopback", "portmap"].map((name) => `/opt/cni/bin/${name}`),
];
/** Files that flannel's pod writes when it starts. */
const flannelFiles = ["/etc/cni/net.d/10-flannel.conflist", "/opt/cni/bin/flannel", "/run/flannel/subnet.env"];

/** The files that must exist on a machine and the kernel parameters that must be set. inspect.sh reports on both. */
export interface Expectations {
    readonly files: readonly string[];
    readonly sysctls: Readonly<Record<string, string>>;
}

export function expectationsOf(
    { etcdMembers, hasFlannel, inventory }: Described,
    { name, role }: DescribedMachine,
): Expectations {
    const hasEtcd = etcdMembers.includes(name);
    const data = hasEtcd ? [etcdData] : [];
    if (role !== "control-plane" && role !== "worker") {
        return { files: data, sysctls: {} };
    }
    // Compare only decimal integers. The kernel reformats other values, such as hexadecimal numbers and port ranges.
    const comparable = Object.entries(inventory?.sysctls ?? {})
        .map(([key, value]) => [key, String(value)] as const)
        .filter(([key, value]) => /^[\w.-]+$/.test(key) && /^(0|[1-9]\d*)$/.test(value));
    return {
        files: [
            ...[...data, ...nodeCredentials, ...runtimeFiles, ...(hasFlannel ? flannelFiles : [])],
            ...binaries.map((binary) => `/usr/local/bin/${binary}`),
            ...(role === "control-plane" ? controlPlaneCredentials(hasEtcd) : []),
        ],
        sysctls: {
            "net.ipv4.ip_forward": "1",
            ...(hasFlannel ? { "net.bridge.bridge-nf-call-iptables": "1" } : {}),
            ...Object.fromEntries(comparable),
        },
    };
}

function controlPlaneCredentials(hasEtcd: boolean): string[] {
    const ofEtcd = hasEtcd ? ["apiserver-etcd-client", "etcd/server", "etcd/peer", "etcd/healthcheck-client"] : [];
    return [
        ...["admin", "controller-manager", "scheduler"].map((name) => `/etc/kubernetes/${name}.conf`),
        ...["apiserver", "apiserver-kubelet-client", "front-proxy-client", ...ofEtcd].flatMap((name) =>
            ["crt", "key"].map((ending) => `/etc/kubernetes/pki/${name}.${ending}`),
        ),
    ];
}

/** Reports deleted binaries, certificates and CNI files, and changed kernel settings. */
export const installationRule: Rule = (described, seen) =>
    described.machines.flatMap((machine): Finding[] => {
        const { absentFiles = [], sysctls = {}, hasUnwantedSwap } = reportOf(seen, machine.name) ?? {};
        const finding = { severity: "wrong", section: "drift", subject: machine.name } as const;
        const kernel = [
            ...Object.entries(expectationsOf(described, machine).sysctls)
                .filter(([name, value]) => name in sysctls && sysctls[name] !== value)
                .map(([name, value]) => `the sysctl ${name} is ${sysctls[name] || "missing"} instead of ${value}`),
            ...(hasUnwantedSwap ? ["swap is on, so the kubelet will fail at its next start"] : []),
        ];
        return [
            ...absentFiles
                .map((path) => ({
                    ...finding,
                    what: `${path} is missing`,
                    ...repairedBy(restore(path, machine, seen)),
                }))
                .filter(({ fixes }) => fixes.length > 0),
            ...kernel.map((what) => ({ ...finding, what, ...repairedBy([rerun(machine, "prepare")]) })),
        ];
    });

function restore(path: string, machine: DescribedMachine, seen: Observation): Fix[] {
    if (flannelFiles.includes(path)) {
        // A new flannel pod rewrites these files. Skip an unready pod, which another check already reports.
        return (valueOf(seen.api)?.addonPods ?? [])
            .filter(({ namespace, node, isReady }) => namespace === "kube-flannel" && node === machine.name && isReady)
            .map(({ namespace, name }) => ({ kind: "pod", namespace, name }));
    }
    return runtimeFiles.includes(path) ? reinstall(machine, "containerd") : [rerun(machine, "settle")];
}
