import type { ClusterAccess, MachineAccess } from "../../components/cluster/access";
import type { Role } from "../../components/machine/machine";
import { kubeconfig } from "../../components/pki/kubeconfig";
import { caCertificate } from "./caCertificate";
import { type ScriptFolder, scriptFolder } from "./scriptFolder";
import { stackOutputs } from "./seenCluster";

/** A kubeconfig whose key is invalid, so that a request fails before it connects. */
export function kubeconfigFor(server: string, clusterName = "dev"): string {
    return kubeconfig({ clusterName, server, caCertificate, clientCertificate: caCertificate, clientKey: "no key" });
}

/** A machine whose host is its name. */
export function machineAccess(name: string, role: Role, more: Partial<MachineAccess> = {}): MachineAccess {
    return { name, role, host: name, port: 22, user: "admin", hostKey: "ssh-ed25519 AAAA", key: "loginKey", ...more };
}

/** The outputs of a component, or the part of the program's that the CLI reads, with one worker. */
export function outputsWithAccess(controlPlanes = 1, more: Partial<ClusterAccess> = {}, clusterName = "dev") {
    const { facts, nodes } = stackOutputs(controlPlanes, 1) as { facts: object; nodes: { name: string; role: Role }[] };
    const access: ClusterAccess = {
        version: 1,
        prefix: "",
        kubeconfig: kubeconfigFor("https://api.invalid:6443", clusterName),
        machines: [{ name: "load-balancer", role: "load-balancer" as const }, ...nodes].map(({ name, role }) =>
            machineAccess(name, role),
        ),
        loginKey: `the login key of ${clusterName}`,
        ...more,
    };
    const versions = { kubernetesVersion: "1.37.1", serviceSubnet: "10.96.0.0/12" };
    return { facts: { ...facts, ...versions, clusterName }, nodes, access, controlPlaneEndpoint: "api.invalid:6443" };
}

/** A secret as `pulumi stack export --show-secrets` prints it. */
export function exportedSecret(value: unknown): object {
    return { "4dabf18193072939515e22adb298388d": "1b47061264138c4ac30d75fd1eb44270", plaintext: JSON.stringify(value) };
}

/** A KubeadmCluster in an exported state. */
export function exportedComponent(
    name: string,
    { access, ...outputs }: { readonly access?: unknown },
    parentType = "",
) {
    const type = "pulumi-kubeadm:index:KubeadmCluster";
    const secrets = access === undefined ? {} : { access: exportedSecret(access) };
    return { urn: `urn:pulumi:prod::shop::${parentType}${type}::${name}`, type, outputs: { ...outputs, ...secrets } };
}

/** The text of `pulumi stack export`. */
export function exportedState(...resources: readonly object[]): string {
    return JSON.stringify({ version: 3, deployment: { resources } });
}

/** The text of `pulumi stack export` for the program with these stack outputs. */
export function exportedProgram(outputs: object): string {
    const type = "pulumi:pulumi:Stack";
    return exportedState({ urn: `urn:pulumi:dev::pulumi-kubeadm::${type}::pulumi-kubeadm-dev`, type, outputs });
}

/**
 * A checkout with a stack `dev` and a user's project `shop`. Pulumi's stub prints the file `outputs` for `stack output`
 * and the file `state` for `stack export`. Every ssh call fails until a test replaces that stub.
 */
export function checkoutWithCluster(outputs: object): ScriptFolder {
    const folder = scriptFolder();
    folder.write(".state/dev/backend/.keep", "");
    folder.write("outputs", JSON.stringify(outputs));
    folder.write("state", exportedProgram(outputs));
    folder.write("my shop/Pulumi.yaml", "name: shop\nruntime: python\n");
    folder.write("tmp/.keep", "");
    folder.stub("pulumi", 'if [[ $* == *"stack export"* ]]; then cat "$FOLDER/state"; else cat "$FOLDER/outputs"; fi');
    folder.stub("ssh", "echo 'Connection timed out' >&2; exit 255");
    return folder;
}

/** A command prefix that runs the CLI in the project `shop`, with the checkout's `tmp` as TMPDIR. */
export const inShop = 'cd "my shop"; TMPDIR="$FOLDER/tmp" PULUMI_STACK=prod pulumi-kubeadm';
