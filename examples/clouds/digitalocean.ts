import * as digitalocean from "@pulumi/digitalocean";
import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { KubeadmCluster, machineUserData } from "pulumi-kubeadm";

const region = "fra1";
const config = new pulumi.Config();
const loginKey = new tls.PrivateKey("login", { algorithm: "ED25519" });
const operators = config.requireObject<string[]>("operators");
// Without a registered key, DigitalOcean sets a root password and sends it by email.
const sshKey = new digitalocean.SshKey("login", { publicKey: loginKey.publicKeyOpenssh.apply((key) => key.trim()) });
// A firewall takes only ten droplets by id, but any number by tag.
const tag = new digitalocean.Tag("kubernetes");
const vpc = new digitalocean.Vpc("kubernetes", { region, ipRange: "10.0.1.0/24" });

function droplet(name: string) {
    const hostKey = new tls.PrivateKey(name, { algorithm: "ED25519" });
    const { id, ipv4Address, ipv4AddressPrivate } = new digitalocean.Droplet(
        name,
        {
            region,
            size: "s-2vcpu-4gb",
            image: config.require("image"),
            vpcUuid: vpc.id,
            sshKeys: [sshKey.fingerprint],
            tags: [tag.name],
            userData: machineUserData({ name, hostKey, loginKey, revision: 2 }),
        },
        // A change of user data, keys or image would wipe every droplet at once.
        {
            deleteBeforeReplace: true,
            ignoreChanges: ["userData", "sshKeys", ...(name === config.get("rebuild") ? [] : ["image"])],
        },
    );
    const host = {
        address: ipv4AddressPrivate,
        host: ipv4Address,
        identity: id,
        hostKey: hostKey.publicKeyOpenssh,
        user: "admin",
    };
    return { id: id.apply(Number), host };
}

const controlPlanes = [1, 2, 3].map((number) => droplet(`control-plane-${number}`));
const workers = [1, 2].map((number) => droplet(`worker-${number}`));
const admin = droplet("admin");

const everybody = ["0.0.0.0/0", "::/0"];
new digitalocean.Firewall("kubernetes", {
    tags: [tag.name],
    inboundRules: [
        { protocol: "tcp", portRange: "22", sourceAddresses: operators },
        ...["tcp", "udp"].map((protocol) => ({ protocol, portRange: "1-65535", sourceAddresses: [vpc.ipRange] })),
    ],
    outboundRules: [
        ...["tcp", "udp"].map((protocol) => ({ protocol, portRange: "1-65535", destinationAddresses: everybody })),
        { protocol: "icmp", destinationAddresses: everybody },
    ],
});

const balancer = new digitalocean.LoadBalancer("api", {
    region,
    vpcUuid: vpc.id,
    dropletIds: controlPlanes.map(({ id }) => id),
    forwardingRules: [{ entryProtocol: "tcp", entryPort: 6443, targetProtocol: "tcp", targetPort: 6443 }],
    healthcheck: {
        protocol: "https",
        port: 6443,
        path: "/readyz",
        checkIntervalSeconds: 5,
        responseTimeoutSeconds: 3,
        healthyThreshold: 2,
    },
    firewall: {
        allows: [
            ...operators.map((cidr) => `cidr:${cidr}`),
            // Droplets reach the load balancer from their public addresses.
            ...[...controlPlanes, ...workers, admin].map(({ host }) => pulumi.interpolate`ip:${host.host}`),
        ],
    },
});

const cluster = new KubeadmCluster("prod", {
    hosts: {
        // Runs kubectl during updates.
        admin: admin.host,
        ...Object.fromEntries(controlPlanes.map(({ host }, index) => [`control-plane-${index + 1}`, host])),
        ...Object.fromEntries(workers.map(({ host }, index) => [`worker-${index + 1}`, host])),
    },
    hostsKey: loginKey.privateKeyOpenssh,
    deletionProtection: true,
    controlPlaneEndpoint: balancer.ip,
});

export const kubeconfig = cluster.kubeconfig;
