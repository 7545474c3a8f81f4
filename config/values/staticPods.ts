import { objectOf, refine } from "./objects";
import { envMap, listOf, type Reader, text, trueOrFalse } from "./readers";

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

const hint =
    "for example {name: audit, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true}";

const mount: Reader<HostPathMount> = refine(
    objectOf(
        "a volume has",
        { name: text, hostPath: text, mountPath: text, readOnly: trueOrFalse, pathType: text },
        { name: hint, hostPath: hint, mountPath: hint },
    ),
    ({ name, hostPath, mountPath, readOnly = false, pathType = "" }) => ({
        name,
        hostPath,
        mountPath,
        readOnly,
        pathType,
    }),
);

export const extraVolumes: Reader<ExtraVolumes> = byStaticPod(listOf(mount));

export const extraEnvs: Reader<ExtraEnvs> = byStaticPod(envMap);

function byStaticPod<T>(read: Reader<T>): Reader<Partial<Record<StaticPod, T>>> {
    return objectOf("static pods are", { apiServer: read, controllerManager: read, scheduler: read });
}
