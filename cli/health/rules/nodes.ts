import { compareVersions } from "../../../config/values/version";
import { type NodeObject, withoutV } from "../nodeObject";
import { type Described, type DescribedMachine, hasPatchedImage, nodesOf } from "../../stack/described";
import type { Finding } from "../finding";
import { type Fix, reinstall, repairedBy, rerun } from "../fix";
import { valueOf } from "../result";
import { reportOf, type Observation } from "../observation";
import type { Rule } from "./rule";

const componentNames = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"];

/**
 * The grace period before an uninitialized node, or a NotReady node of an autoscaling pool, is reported. Such a node
 * may just be starting or terminating.
 */
const changeMilliseconds = 300_000;

/** Reports nodes that are missing, unexpected, not Ready, under resource pressure, or not on the configured version. */
export const nodeRule: Rule = (described, seen) => {
    const nodes = valueOf(seen.api)?.nodes;
    return [
        ...apiFindings(described, seen),
        ...(nodes === undefined
            ? []
            : [...unlistedNodes(described, nodes, seen.at), ...conditions(described, nodes, seen)]),
        ...uninitialized(nodes ?? [], seen.at),
        ...nodesOf(described).flatMap((machine) => [
            ...versions(described, machine, seen),
            ...components(machine, seen),
            ...shutdown(machine, seen),
        ]),
    ];
};

/**
 * Reports an API server that does not respond. If no machine responds either, this computer may be offline, so the
 * severity is "unknown" instead of "wrong".
 */
function apiFindings(described: Described, seen: Observation): Finding[] {
    const { api, isCutOff, machines } = seen;
    if (!("problem" in api)) {
        return [];
    }
    const controlPlane = described.machines.find(({ name }) =>
        reportOf(seen, name)?.components.some((each) => each.name === "kube-apiserver" && each.isReady),
    );
    if (api.problem.includes(" answered 403") && controlPlane !== undefined) {
        const what =
            "the admin kubeconfig is denied access: ClusterRoleBinding kubeadm:cluster-admins was deleted or edited";
        const fix: Fix = { kind: "machine", machine: controlPlane.name, action: "grant-admin" };
        return [{ severity: "wrong", section: "cluster", subject: "cluster", what, ...repairedBy([fix]) }];
    }
    const isReached = [...machines.values()].some((result) => "value" in result);
    return [
        {
            severity: isReached && !isCutOff ? "wrong" : "unknown",
            section: "cluster",
            subject: "cluster",
            what: `the API server does not answer: ${api.problem}`,
            repair: `check the load balancers and control planes; nodes reach the API server at ${described.endpoint}`,
        },
    ];
}

function unlistedNodes(described: Described, nodes: readonly NodeObject[], at: Date): Finding[] {
    const names = nodesOf(described).map(({ name }) => name);
    return nodes
        .filter(({ name }) => !names.includes(name))
        .flatMap((node): Finding[] => {
            const finding = { severity: "wrong", section: "nodes", subject: node.name } as const;
            const removal = `npm run kubectl -- delete node ${node.name}`;
            if (!described.autoscalingPools.includes(node.selfJoinedFor)) {
                const what = "is a node of the cluster, but not in the configuration";
                const repair = `if pulumi up was interrupted, run npm start; otherwise find out who added the node. To remove a node whose machine no longer exists, run ${removal}`;
                return [{ ...finding, what, repair }];
            }
            if (!node.isReady) {
                if (at.getTime() - node.since.getTime() < changeMilliseconds) {
                    return [];
                }
                const repair = `check the instance's console output; if the instance has been terminated, run ${removal}`;
                return [{ ...finding, what: notReady(node), repair }];
            }
            const version = nodesOf(described).find(({ role }) => role === "control-plane")?.version;
            const old: Finding = {
                ...finding,
                severity: "note",
                what: `kubelet ${node.kubeletVersion} is running, but ${version ?? "none"} is configured`,
                repair: "wait for AWS to replace the pool's instances; if none are being replaced, check the Auto Scaling group's instance refresh",
            };
            return [...pressureFindings(node), ...(node.kubeletVersion === version ? [] : [old])];
        });
}

/** Reports nodes that no cloud controller has initialized. They are Ready, so the other checks miss them. */
function uninitialized(nodes: readonly NodeObject[], at: Date): Finding[] {
    return nodes
        .filter(({ taints }) => taints.includes("node.cloudprovider.kubernetes.io/uninitialized"))
        .filter(({ since }) => at.getTime() - since.getTime() >= changeMilliseconds)
        .map(({ name }) => ({
            severity: "wrong",
            section: "nodes",
            subject: name,
            what: "accepts no pods, because no cloud controller has initialized it",
            repair: "check the cloud controller manager pods and their logs: npm run kubectl -- get pods --namespace kube-system",
        }));
}

function shutdown({ name: subject }: DescribedMachine, seen: Observation): Finding[] {
    const finding: Finding = {
        severity: "note",
        section: "nodes",
        subject,
        what: "shutdownGracePeriod is set, but graceful node shutdown is not active",
        repair: "run systemctl restart kubelet on the machine; if that does not help, look for the cause with journalctl -u kubelet --grep shutdown",
    };
    return reportOf(seen, subject)?.delaysShutdown === false ? [finding] : [];
}

function pressureFindings({ name: subject, pressures }: NodeObject): Finding[] {
    const repair = `for details, run npm run kubectl -- describe node ${subject}; while the condition lasts, pods are evicted or no new ones are scheduled`;
    return pressures.map((what) => ({ severity: "wrong", section: "nodes", subject, what, repair }));
}

function notReady({ message }: NodeObject): string {
    return `is not Ready: ${message || "it has never reported a status"}`;
}

function conditions(described: Described, nodes: readonly NodeObject[], seen: Observation): Finding[] {
    return nodesOf(described).flatMap((machine): Finding[] => {
        const subject = machine.name;
        const node = nodes.find(({ name }) => name === subject);
        const finding = { section: "nodes", subject } as const;
        if (node === undefined) {
            const what = "is in the configuration, but not a node of the cluster";
            const fixes: Fix[] = [
                { kind: "machine", machine: subject, action: "register" },
                { kind: "node", machine: subject },
                rerun(machine, "membership"),
            ];
            const isReached = reportOf(seen, subject) !== undefined;
            const advice = isReached ? repairedBy(fixes) : { repair: "make the machine reachable, or replace it" };
            return [{ ...finding, severity: "wrong", what, ...advice }];
        }
        const broken: Finding = {
            ...finding,
            severity: "wrong",
            what: notReady(node),
            repair: "run journalctl -u kubelet on the machine",
        };
        const cordoned: Finding = {
            ...finding,
            severity: "note",
            what: "accepts no new pods (cordoned)",
            repair: `to allow new pods, run npm run kubectl -- uncordon ${subject}`,
        };
        return [
            ...(node.isReady ? [] : [broken]),
            ...pressureFindings(node),
            ...(node.isSchedulable ? [] : [cordoned]),
        ];
    });
}

/** A machine's kubelet version, as read over SSH. Falls back to the version in its Node object. */
export function kubeletVersion({ name }: DescribedMachine, seen: Observation): string {
    const reported = reportOf(seen, name)?.services.find((service) => service.name === "kubelet")?.running;
    return reported ?? valueOf(seen.api)?.nodes.find((node) => node.name === name)?.kubeletVersion ?? "";
}

function versions(described: Described, machine: DescribedMachine, seen: Observation): Finding[] {
    const running = [
        ["kubelet", kubeletVersion(machine, seen)],
        ...(reportOf(seen, machine.name)?.components ?? [])
            .filter(({ name }) => !hasPatchedImage(described, name))
            .map(({ name, tag }) => [name, withoutV(tag)]),
    ];
    return running
        .filter(([, version]) => version !== "" && version !== machine.version)
        .map(([name = "", version = ""]) => ({
            severity: described.isObserved ? "note" : "wrong",
            section: "nodes",
            subject: machine.name,
            what: `${name} ${version} is running, but ${machine.version ?? "none"} is configured`,
            ...versionAdvice(machine, name, version),
        }));
}

function versionAdvice(
    machine: DescribedMachine,
    name: string,
    running: string,
): Pick<Finding, "repair" | "fixes" | "preventsRepair"> {
    if (compareVersions(running, machine.version ?? running) < 0) {
        return repairedBy(name === "kubelet" ? reinstall(machine, name) : [rerun(machine, "settle")]);
    }
    return {
        repair: `Kubernetes cannot be downgraded; set kubernetesVersion to ${running} and run npm start`,
        preventsRepair: true,
    };
}

function components({ name: subject, role }: DescribedMachine, seen: Observation): Finding[] {
    const report = reportOf(seen, subject);
    if (role !== "control-plane" || report === undefined) {
        return [];
    }
    return componentNames.flatMap((component): Finding[] => {
        const found = report.components.find(({ name }) => name === component);
        const repair = `check the logs on the machine, in /var/log/pods/kube-system_${component}-${subject}_*`;
        const what = `${component} ${found === undefined ? "is not running" : "is not ready"}`;
        return found?.isReady === true ? [] : [{ severity: "wrong", section: "nodes", subject, what, repair }];
    });
}
