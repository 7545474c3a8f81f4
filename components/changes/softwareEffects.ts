import { type Overrides, versionIn } from "../../base/overrides";
import { software } from "../../base/software";
import { type ChangeEffect, instanceRefreshText, restarts } from "../../config/effects";
import { type Versioned, versionsOf } from "../../config/software";

/** What a change of the key `software` does to machines. The images of addons show up as changes of those addons. */
export function softwareEffects(before: Versioned, after: Versioned): ChangeEffect[] {
    const drained = "the node is drained, then containerd restarts";
    const instances = instanceRefreshText;
    const ofEtcd = after.etcd === "external" ? { member: "etcd restarts" } : restarts.etcd;
    const effects: Readonly<Record<string, Omit<ChangeEffect, "key">>> = {
        containerd: { controlPlane: drained, worker: drained, instances, drains: true },
        runc: restarts.containerd,
        "cni-plugins": restarts.containerd,
        "ecr-credential-provider": { instances },
        // An upgrade of Kubernetes restarts etcd anyway, and says so.
        etcd: before.kubernetesVersion === after.kubernetesVersion ? ofEtcd : {},
    };
    return Object.entries(effects).flatMap(([name, effect]) => {
        const [from, to] = [versionOf(before, name), versionOf(after, name)];
        if (from !== to) {
            return [{ key: `software ${name} ${from} to ${to}`, ...effect }];
        }
        // A checksum restarts nothing, but it is part of the user data of pools.
        const isRepinned = name !== "etcd" && (before.software?.[name] ?? from) !== (after.software?.[name] ?? to);
        return isRepinned ? [{ key: `software ${name}`, instances }] : [];
    });
}

function versionOf(cluster: Versioned, name: string): string {
    const usual: Overrides = { ...versionsOf(cluster), "cni-plugins": software.cniPlugins };
    return versionIn(cluster.software, name) ?? usual[name] ?? "the default";
}
