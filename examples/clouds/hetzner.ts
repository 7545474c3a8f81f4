import * as hcloud from "@pulumi/hcloud";
import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { KubeadmCluster, machineUserData } from "pulumi-kubeadm";

const location = "fsn1";
const config = new pulumi.Config();
const loginKey = new tls.PrivateKey("login", { algorithm: "ED25519" });
// Without a registered key, Hetzner sets a root password and sends it by email.
const sshKey = new hcloud.SshKey("login", { publicKey: loginKey.publicKeyOpenssh.apply((key) => key.trim()) });
const network = new hcloud.Network("kubernetes", { ipRange: "10.0.0.0/16" });
const subnet = new hcloud.NetworkSubnet("nodes", {
    networkId: network.id.apply(Number),
    type: "cloud",
    networkZone: "eu-central",
    ipRange: "10.0.1.0/24",
});
// Servers reach each other in the network, which no firewall filters. From outside only SSH is open.
const firewall = new hcloud.Firewall("ssh", {
    rules: [{ direction: "in", protocol: "tcp", port: "22", sourceIps: config.requireObject("operators") }],
});

function server(name: string, number: number) {
    const hostKey = new tls.PrivateKey(name, { algorithm: "ED25519" });
    const address = `10.0.1.${number}`;
    const { id, ipv4Address } = new hcloud.Server(
        name,
        {
            location,
            serverType: "cx33",
            image: config.require("image"),
            userData: machineUserData({ name, hostKey, loginKey, revision: 2 }),
            sshKeys: [sshKey.id],
            // Without aliasIps, the provider may detach the network in each update.
            networks: [{ networkId: network.id.apply(Number), ip: address, aliasIps: [] }],
            firewallIds: [firewall.id.apply(Number)],
        },
        // A change of user data, keys or image would wipe every server at once.
        {
            dependsOn: subnet,
            deleteBeforeReplace: true,
            ignoreChanges: ["userData", "sshKeys", ...(name === config.get("rebuild") ? [] : ["image"])],
        },
    );
    return { id, host: { address, host: ipv4Address, identity: id, hostKey: hostKey.publicKeyOpenssh, user: "admin" } };
}

const controlPlanes = [1, 2, 3].map((number) => server(`control-plane-${number}`, 10 + number));
const workers = [1, 2].map((number) => server(`worker-${number}`, 100 + number));

const balancer = new hcloud.LoadBalancer("api", { location, loadBalancerType: "lb11" });
const inNetwork = new hcloud.LoadBalancerNetwork("api", {
    loadBalancerId: balancer.id.apply(Number),
    subnetId: subnet.id,
});
new hcloud.LoadBalancerService("api", {
    loadBalancerId: balancer.id,
    protocol: "tcp",
    listenPort: 6443,
    destinationPort: 6443,
    healthCheck: {
        protocol: "http",
        port: 6443,
        interval: 5,
        timeout: 3,
        retries: 2,
        http: { path: "/readyz", tls: true, statusCodes: ["200"] },
    },
});
controlPlanes.forEach(
    ({ id }, index) =>
        new hcloud.LoadBalancerTarget(
            `control-plane-${index + 1}`,
            {
                type: "server",
                loadBalancerId: balancer.id.apply(Number),
                serverId: id.apply(Number),
                usePrivateIp: true,
            },
            { dependsOn: inNetwork },
        ),
);

const cluster = new KubeadmCluster("prod", {
    hosts: {
        // Runs kubectl during updates.
        admin: server("admin", 5).host,
        ...Object.fromEntries(controlPlanes.map(({ host }, index) => [`control-plane-${index + 1}`, host])),
        ...Object.fromEntries(workers.map(({ host }, index) => [`worker-${index + 1}`, host])),
    },
    hostsKey: loginKey.privateKeyOpenssh,
    deletionProtection: true,
    controlPlaneEndpoint: balancer.ipv4,
});

export const kubeconfig = cluster.kubeconfig;
