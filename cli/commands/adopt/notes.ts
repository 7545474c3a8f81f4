import { basename } from "node:path";
import { builtInAddons } from "../../../config/addons";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { poolOf } from "../../../config/pools";
import { beyond, leaves, textAt } from "./fields";
import { manifestNotes } from "./manifests";
import { hasOurContainerd } from "./refusals";
import {
    byMachine,
    containerdSettings,
    entry,
    filesIn,
    messagesOf,
    nodeOf,
    patchesFolder,
    type Seen,
    type SeenMachine,
    yamlFile,
} from "./seen";
import { withoutKubeletZeros } from "./uploaded";

const poolPatch = "kubeletconfiguration5pool+merge.json";

/** Lists the settings of the running cluster that the configuration does not cover. */
export function notesOf(seen: Seen, config: ClusterConfig): string[] {
    const lacking = (what: string): string => `the stack file lacks ${what}`;
    return [
        ...missingAddons(seen, config).map((name) => lacking(`the addon, chart or manifest ${name}`)),
        ...byMachine(seen.members, (machine) => [
            ...[
                ...missingFiles(machine, config),
                ...missingKeys(machine, config),
                ...missingMarks(seen, machine, config),
            ].map(lacking),
            ...manifestNotes(seen, machine),
            ...kubeletNotes(seen, machine),
            ...containerdNotes(machine),
            ...Object.keys(machine.entries)
                .filter((path) => /\.service\.d\/(?!(10-|pulumi-)kubeadm\.conf)/.test(path))
                .map((path) => `the drop-in ${path} stays in place, but new nodes will not have it`),
        ]),
    ];
}

function missingAddons({ addons }: Seen, config: ClusterConfig): string[] {
    const configured = [
        config.cni,
        ...builtInAddons(config),
        ...[...(config.charts ?? []), ...(config.manifests ?? [])].map(({ name }) => name),
    ];
    return addons.filter((name) => !configured.includes(name));
}

function missingFiles(machine: SeenMachine, config: ClusterConfig): string[] {
    const registries = "/etc/containerd/certs.d/";
    return [
        ...userPatches(machine)
            .filter((file) => file !== poolPatch && !(file in config.patches))
            .map((file) => `${file} in patches`),
        ...filesIn(machine, "/etc/kubernetes/pulumi-kubeadm/files/")
            .map((path) => basename(path))
            .filter((file) => !(file in config.controlPlaneFiles))
            .map((file) => `${file} in controlPlaneFiles`),
        ...filesIn(machine, registries)
            .filter((file) => entry(machine, registries + file).startsWith("# Written by pulumi-kubeadm."))
            .map((file) => file.replace(/\/.*/, ""))
            .filter((registry) => !(registry in { ...config.registryMirrors, ...config.registryCas }))
            .map((registry) => `an entry for ${registry} in registryMirrors or registryCas`),
    ];
}

function userPatches(machine: SeenMachine): string[] {
    return filesIn(machine, patchesFolder).filter(
        (file) => !/#|^kubeletconfiguration9\+|-controlPlaneFiles/.test(file),
    );
}

function missingKeys(machine: SeenMachine, config: ClusterConfig): string[] {
    const folder = "/etc/containerd/pulumi-kubeadm/";
    const pool = poolOf(config, machine.name);
    const has = (prefix: string): boolean => Object.keys(machine.entries).some((path) => path.startsWith(prefix));
    const isEmpty = (value: object = {}): boolean => Object.keys(value).length === 0;
    const configured = ["", config.containerd.trim(), pool?.containerd.trim()];
    const settings = filesIn(machine, folder)
        .map((file) =>
            entry(machine, folder + file)
                .replace("version = 3", "")
                .trim(),
        )
        .filter((text) => !configured.includes(text));
    return messagesOf([
        [
            settings.some((text) => !text.includes(".auth]")),
            `the containerd settings found in ${folder}; add them under the "containerd" key`,
        ],
        [settings.some((text) => text.includes(".auth]")) && isEmpty(config.registryLogins), "registryLogins"],
        [has(`${folder}environment`) && config.httpProxy === undefined, "httpProxy"],
        [has("/etc/sysctl.d/") && isEmpty(config.sysctls), "sysctls"],
        [has(patchesFolder + poolPatch) && isEmpty(pool?.kubelet), "workerPools.POOL.kubelet for this node's pool"],
        [
            has(`${patchesFolder}corednsdeployment#servers`) &&
                isEmpty(config.dnsUpstreams) &&
                isEmpty(config.dnsStubDomains),
            "dnsUpstreams or dnsStubDomains",
        ],
        [has("snapshots-key") && config.etcdSnapshots.to === undefined, "an S3 URL in etcdSnapshots.to"],
    ]);
}

/** The labels and taints that pulumi-kubeadm set on the Node in the past, but that are missing from `config`. */
function missingMarks(seen: Seen, machine: SeenMachine, config: ClusterConfig): string[] {
    const configured = [poolOf(config, machine.name), config.nodes[machine.name]].flatMap((each) => [
        ...Object.entries(each?.labels ?? {}).map((label) => label.join("=")),
        ...(each?.taints ?? []),
    ]);
    return ["label", "taint"].flatMap((kind) =>
        textAt(nodeOf(seen, machine), `metadata.annotations.pulumi-kubeadm/${kind}s`)
            .split(" ")
            .filter((mark) => mark !== "" && !mark.startsWith("pulumi-kubeadm/") && !configured.includes(mark))
            .map((mark) => `the ${kind} ${mark}`),
    );
}

function kubeletNotes({ kubelet, isOurs }: Seen, machine: SeenMachine): string[] {
    if (userPatches(machine).some((file) => file.startsWith("kubeletconfiguration"))) {
        return [];
    }
    const [local, shared] = [
        withoutKubeletZeros(yamlFile(machine, "/var/lib/kubelet/config.yaml")),
        withoutKubeletZeros(kubelet),
    ];
    const expected = ["apiVersion", "kind", "failCgroupV1", ...(isOurs ? ["tlsCertFile", "tlsPrivateKeyFile"] : [])];
    return [...leaves(beyond(local, shared)), ...leaves(beyond(shared, local))]
        .filter(([path, value]) => !expected.includes(path) && value !== "/run/systemd/resolve/resolv.conf")
        .map(
            ([path]) =>
                `the kubelet setting ${path} differs between /var/lib/kubelet/config.yaml and the kubelet-config ConfigMap; to keep the node's value, add it under "kubelet" or "workerPools" in the stack file`,
        );
}

function containerdNotes(machine: SeenMachine): string[] {
    const defaults = containerdSettings(entry(machine, "containerd-defaults"));
    const ours = /^(version|imports|required_plugins)$|\.(SystemdCgroup|sandbox|sandbox_image|restrict_oom_score_adj)$/;
    const isUnset = (value: string): boolean => ["", "0", "false", "[]"].includes(value);
    return [...containerdSettings(hasOurContainerd(machine) ? "" : entry(machine, "containerd"))]
        .filter(([path, value]) => (defaults.has(path) ? value !== defaults.get(path) : !isUnset(value)))
        .filter(([path, value]) => !ours.test(path) && value !== "/etc/containerd/certs.d")
        .map(
            ([path]) =>
                `containerd has a custom value for ${path}; add it under the "containerd" key in the stack file`,
        );
}
