import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";
import { haproxyCaFile } from "../../../components/loadBalancer/haproxyConfig";
import { kubeletInContainer, kubeProxyInContainer } from "../../../components/platforms/local/platform";
import { type LocalCluster, project, type Settings } from "./cluster";
import { lines } from "./command";
import type { ExistingMachines } from "./existingMachines";

/** Settings needed when the hosts are containers. */
export const containerSettings: Settings = {
    mirror: "file:///opt/mirror",
    allowCgroupV1: true,
    kubelet: { ...kubeletInContainer, mergeDefaultEvictionSettings: false },
    kubeProxy: kubeProxyInContainer,
};

/** Sets a secret with `pulumi config set --secret`, and returns its encrypted value from the stack file. */
export async function encrypted(of: LocalCluster, secret: string, key = "hostsKey"): Promise<unknown> {
    await of.cli(["pulumi", "config", "set", "--secret", key], secret).succeeds();
    // Parsed YAML is untyped.
    const { config } = parse(readFileSync(join(project, `Pulumi.${of.stack}.yaml`), "utf8")) as {
        config: Record<string, unknown>;
    };
    return config[`pulumi-kubeadm:${key}`];
}

/** Asserts that nothing of the cluster remains on a machine. */
export async function isClear(machines: Pick<ExistingMachines, "on">, number: number): Promise<void> {
    const left = await machines.on(
        number,
        `ls -d /etc/kubernetes /var/lib/kubelet /var/lib/etcd/member /etc/cni/net.d /opt/cni/bin /var/lib/pulumi-kubeadm /etc/etcd \\
            /usr/local/lib/pulumi-kubeadm /usr/local/bin/{kubelet,kubeadm,kubectl,containerd,etcd,etcdctl} ${haproxyCaFile} \\
            /etc/keepalived/keepalived.conf \\
            /etc/systemd/system/{kubelet,containerd,etcd}.service 2>/dev/null || true
        ip -o link | grep -oE 'cni0|flannel\\.1' || true
        nft list tables 2>/dev/null | grep -E 'kube-proxy|kube-network-policies|flannel' || true
        iptables-save 2>/dev/null | grep -E 'KUBE-|FLANNEL-|CNI-' || true
        getent passwd etcd || true
        ps -e -o comm= | grep -E 'kube|etcd|containerd|haproxy|keepalived' || true`,
    );
    assert.deepEqual(lines(left).filter(Boolean), []);
}
