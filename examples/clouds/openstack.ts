import * as openstack from "@pulumi/openstack";
import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { KubeadmCluster, machineUserData } from "pulumi-kubeadm";

const config = new pulumi.Config();
const loginKey = new tls.PrivateKey("login", { algorithm: "ED25519" });
const network = new openstack.networking.Network("kubernetes");
const subnet = new openstack.networking.Subnet("kubernetes", {
    networkId: network.id,
    cidr: "10.0.1.0/24",
    // DHCP and Octavia take addresses from this range. The fixed addresses below stay out of it.
    allocationPools: [{ start: "10.0.1.200", end: "10.0.1.254" }],
    dnsNameservers: config.getObject<string[]>("nameservers"),
});
const router = new openstack.networking.Router("kubernetes", {
    externalNetworkId: config.require("externalNetworkId"),
});
const route = new openstack.networking.RouterInterface("kubernetes", { routerId: router.id, subnetId: subnet.id });

const group = new openstack.networking.SecGroup("kubernetes");
new openstack.networking.SecGroupRule("each-other", {
    securityGroupId: group.id,
    direction: "ingress",
    ethertype: "IPv4",
    remoteIpPrefix: subnet.cidr,
});
new openstack.networking.SecGroupRule("ssh", {
    securityGroupId: group.id,
    direction: "ingress",
    ethertype: "IPv4",
    protocol: "tcp",
    portRangeMin: 22,
    portRangeMax: 22,
    remoteIpPrefix: config.require("operators"),
});

function instance(name: string, number: number) {
    const hostKey = new tls.PrivateKey(name, { algorithm: "ED25519" });
    const address = `10.0.1.${number}`;
    const port = new openstack.networking.Port(name, {
        networkId: network.id,
        fixedIps: [{ subnetId: subnet.id, ipAddress: address }],
        securityGroupIds: [group.id],
    });
    const machine = new openstack.compute.Instance(
        name,
        {
            flavorName: config.require("flavor"),
            imageName: config.require("image"),
            userData: machineUserData({ name, hostKey, loginKey, revision: 2 }),
            networks: [{ port: port.id }],
        },
        // A change of user data or image would wipe every instance at once.
        {
            dependsOn: route,
            replaceOnChanges: ["imageName"],
            deleteBeforeReplace: true,
            ignoreChanges: name === config.get("rebuild") ? ["userData"] : ["userData", "imageName"],
        },
    );
    return {
        portId: port.id,
        host: { address, identity: machine.id, hostKey: hostKey.publicKeyOpenssh, user: "admin" },
    };
}

const balancer = new openstack.loadbalancer.LoadBalancer("api", { vipSubnetId: subnet.id, vipAddress: "10.0.1.5" });

// Runs kubectl during updates, and is the SSH bastion.
const { portId, host: admin } = instance("admin", 6);
const adminAddress = floating("admin", portId);

// Machines reach the API's floating address from their own floating address, or else from the router's.
const outgoing = pulumi
    .all([adminAddress, router.externalFixedIps])
    .apply(([own, ips]) => [own, ...ips.map(({ ipAddress }) => ipAddress)].filter((ip) => !ip.includes(":")));
const listener = new openstack.loadbalancer.Listener("api", {
    loadbalancerId: balancer.id,
    protocol: "TCP",
    protocolPort: 6443,
    allowedCidrs: outgoing.apply((ips) => [config.require("operators"), "10.0.1.0/24", ...ips.map((ip) => `${ip}/32`)]),
});
const pool = new openstack.loadbalancer.Pool("api", {
    listenerId: listener.id,
    protocol: "TCP",
    lbMethod: "LEAST_CONNECTIONS",
});
new openstack.loadbalancer.Monitor("api", {
    poolId: pool.id,
    type: "HTTPS",
    urlPath: "/readyz",
    expectedCodes: "200",
    delay: 5,
    timeout: 3,
    maxRetries: 2,
});

const controlPlanes = [1, 2, 3].map((number) => {
    const { host } = instance(`control-plane-${number}`, 10 + number);
    new openstack.loadbalancer.Member(`control-plane-${number}`, {
        poolId: pool.id,
        address: host.address,
        protocolPort: 6443,
        subnetId: subnet.id,
    });
    return [`control-plane-${number}`, host] as const;
});
const workers = [1, 2].map((number) => {
    const { host } = instance(`worker-${number}`, 100 + number);
    return [`worker-${number}`, host] as const;
});

/** Gives a port a floating IP. */
function floating(name: string, portId: pulumi.Input<string>): pulumi.Output<string> {
    const { address } = new openstack.networking.FloatingIp(name, { pool: config.require("floatingIpPool") });
    // Neutron refuses the association until the subnet is attached to the router.
    return new openstack.networking.FloatingIpAssociate(name, { floatingIp: address, portId }, { dependsOn: route })
        .floatingIp;
}

const cluster = new KubeadmCluster("prod", {
    hosts: {
        admin: { ...admin, host: adminAddress },
        ...Object.fromEntries([...controlPlanes, ...workers]),
    },
    hostsBastion: "admin",
    hostsKey: loginKey.privateKeyOpenssh,
    deletionProtection: true,
    controlPlaneEndpoint: floating("api", balancer.vipPortId),
});

export const kubeconfig = cluster.kubeconfig;
