import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { KubeadmCluster } from "../../../../components/kubeadmCluster/kubeadmCluster";

/* Two clusters whose addresses are unknown until their servers exist. Without `hardenBoth`, only one is hardened. */
const config = new pulumi.Config();
const entries = config.requireObject<Record<string, { address: string; hostKey: string }>>("hosts");

for (const cluster of ["hardened", "plain"]) {
    const hosts = Object.entries(entries).map(([name, { address, hostKey }]) => {
        const server = new local.Command(`server-${cluster}-${name}`, { create: "true" });
        return [name, { address: server.id.apply(() => address), hostKey }] as const;
    });
    new KubeadmCluster(cluster, {
        hosts: Object.fromEntries(hosts),
        hostsKey: config.requireSecret("hostsKey"),
        hardened: cluster === "hardened" || config.getBoolean("hardenBoth") === true,
    });
}
