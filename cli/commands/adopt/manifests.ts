import { withDefaults } from "../../../config/defaults";
import { kubeadmMounts } from "../../../config/staticPodFiles";
import { requiredFlags } from "../../../config/tables/requiredValues";
import { extraArgs } from "../../../config/values/readers";
import { at, beyond, itemsOf, textAt } from "./fields";
import { filesIn, manifestsFolder, patchesFolder, type Seen, type SeenMachine, staticPod } from "./seen";

const sections = {
    "kube-apiserver": "apiServer",
    "kube-controller-manager": "controllerManager",
    "kube-scheduler": "scheduler",
    etcd: "etcd",
} as const;
type Component = keyof typeof sections;

/** kubeadm's default flags for each static pod, except those that `requiredFlags` already lists. */
const kubeadmFlags = {
    apiServer: {
        "authorization-mode": "Node,RBAC",
        "enable-admission-plugins": "NodeRestriction",
        "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname",
        "requestheader-allowed-names": "front-proxy-client",
        "requestheader-extra-headers-prefix": "X-Remote-Extra-",
        "requestheader-group-headers": "X-Remote-Group",
        "requestheader-username-headers": "X-Remote-User",
    },
    controllerManager: {
        "bind-address": "127.0.0.1",
        controllers: "*,bootstrapsigner,tokencleaner",
        "use-service-account-credentials": "true",
    },
    scheduler: { "bind-address": "127.0.0.1" },
    etcd: {
        "feature-gates": "InitialCorruptCheck=true",
        "listen-metrics-urls": "http://127.0.0.1:2381",
        "snapshot-count": "10000",
        "watch-progress-notify-interval": "5s",
    },
};
const machineFlags = /^(name|advertise-.*|initial-(cluster|advertise).*|listen-(client|peer)-urls)$/;
const kubeadmPaths = [
    ...Object.values(kubeadmMounts).flat(),
    ...["/etc/kubernetes/pki/etcd", "/var/lib/etcd", "/usr/libexec/kubernetes/kubelet-plugins/volume/exec"],
];

/** The flags of a static pod that kubeadm would not generate from kubeadm-config. */
export function editedFlags({ cluster }: Seen, machine: SeenMachine, component: Component): string[] {
    const section = sections[component];
    const config = withDefaults(textAt(cluster, "clusterName"), {
        podSubnet: textAt(cluster, "networking.podSubnet"),
        serviceSubnet: textAt(cluster, "networking.serviceSubnet"),
    });
    const expected = {
        ...extraArgs(requiredFlags(config)[`${section}ExtraArgs`]),
        ...kubeadmFlags[section],
        "service-account-issuer": `https://kubernetes.default.svc.${textAt(cluster, "networking.dnsDomain")}`,
        ...extraArgs(at(cluster, `${section === "etcd" ? "etcd.local" : section}.extraArgs`) ?? {}),
    };
    return Object.keys(beyond(staticPod(machine, component).flags, expected)).filter(
        (flag) => !machineFlags.test(flag),
    );
}

/** Reports static pod settings that kubeadm-config lacks. Flag values are omitted, since they may be secrets. */
export function manifestNotes(seen: Seen, machine: SeenMachine): string[] {
    const components = Object.keys(sections) as Component[];
    const unpatched = components.filter((component) => filesIn(machine, patchesFolder + component).length === 0);
    return [
        ...unpatched.flatMap((component) => {
            const section = sections[component];
            const volumes = itemsOf(at(seen.cluster, `${section}.extraVolumes`)).map((each) =>
                textAt(each, "hostPath"),
            );
            return [
                ...editedFlags(seen, machine, component).map(
                    (flag) => `--${flag} was set by hand in ${component}.yaml; add it to ${section}ExtraArgs`,
                ),
                ...staticPod(machine, component)
                    .hostPaths.filter((path) => ![...kubeadmPaths, ...volumes].includes(path))
                    .map(
                        (path) =>
                            `volume ${path} was added by hand to ${component}.yaml; add it to extraVolumes or patches`,
                    ),
            ];
        }),
        ...filesIn(machine, manifestsFolder)
            .filter((file) => !components.some((component) => file === `${component}.yaml`))
            .map((file) => `the static pod ${file} stays in place, but new nodes will not have it`),
    ];
}
