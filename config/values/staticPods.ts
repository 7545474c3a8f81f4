import { envMap, type Json, listOf, mapOf, mapWith, type Reader, text, trueOrFalse } from "./readers";

/** Components of the control plane, as kubeadm's ClusterConfiguration names them. */
export const staticPods = ["apiServer", "controllerManager", "scheduler"] as const;

export type StaticPod = (typeof staticPods)[number];

/** Each component's name in manifests and patch files. */
export const componentOf: Readonly<Record<StaticPod, string>> = {
    apiServer: "kube-apiserver",
    controllerManager: "kube-controller-manager",
    scheduler: "kube-scheduler",
};

/** kubeadm's HostPathMount: a host file or directory that is mounted into a static pod. */
export interface HostPathMount {
    readonly name: string;
    readonly hostPath: string;
    readonly mountPath: string;
    readonly readOnly: boolean;
    /** The hostPath `type`, such as Directory or File. If empty, Kubernetes does not check the path. @default empty */
    readonly pathType: string;
}

/** Extra volumes by control plane component. */
export type ExtraVolumes = Readonly<Partial<Record<StaticPod, readonly HostPathMount[]>>>;

/** Extra environment variables by control plane component. */
export type ExtraEnvs = Readonly<Partial<Record<StaticPod, Readonly<Record<string, string>>>>>;

const fields = ["name", "hostPath", "mountPath", "readOnly", "pathType"] as const;
const example = "{name: audit, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true}";

export const extraVolumes: Reader<ExtraVolumes> = byStaticPod(listOf(readMount));

export const extraEnvs: Reader<ExtraEnvs> = byStaticPod(envMap);

function byStaticPod<T>(read: Reader<T>): Reader<Partial<Record<StaticPod, T>>> {
    return (value) => mapOf(read)(mapWith("static pods are", staticPods, value));
}

function readMount(value: Json): HostPathMount {
    const { name, hostPath, mountPath, readOnly, pathType } = mapWith("a volume has", fields, value);
    if (name === undefined || hostPath === undefined || mountPath === undefined) {
        throw new Error(`${JSON.stringify(value)} lacks name, hostPath or mountPath; for example ${example}`);
    }
    return {
        name: text(name),
        hostPath: text(hostPath),
        mountPath: text(mountPath),
        readOnly: readOnly === undefined ? false : trueOrFalse(text(readOnly)),
        pathType: pathType === undefined ? "" : text(pathType),
    };
}
