import * as command from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import * as tls from "@pulumi/tls";
import { KubeadmCluster } from "pulumi-kubeadm";

/** A user's own program: creates containers as machines, and one or two clusters on them. */
const config = new pulumi.Config();
const network = config.require("network");
const ipv6Network = config.get("ipv6Network");
const ipv6Flags = ipv6Network === undefined ? "" : `--ipv6 --subnet ${ipv6Network}/64`;
const login = new tls.PrivateKey("login", { algorithm: "ED25519" });
const wire = new command.local.Command("network", {
    create: `docker network create --internal --subnet ${network}.0/24 ${ipv6Flags} own-program`,
    delete: "docker network rm own-program",
});

function machine(clusterName: string, name: string, number: number) {
    const hostKey = new tls.PrivateKey(`${clusterName}-${name}`, { algorithm: "ED25519" });
    const ipv6Address = ipv6Network === undefined ? "" : `${ipv6Network}${number}`;
    const container = new command.local.Command(
        `${clusterName}-${name}`,
        {
            create: `bash ${__dirname}/machine.sh`,
            delete: `docker rm --force --volumes own-program-${clusterName}-${name}`,
            environment: {
                CLUSTER: clusterName,
                NAME: name,
                ADDRESS: `${network}.${number}`,
                IPV6_ADDRESS: ipv6Address,
                HOST_KEY: hostKey.privateKeyOpenssh,
                AUTHORIZED_KEY: login.publicKeyOpenssh,
            },
        },
        { dependsOn: wire },
    );
    return {
        address: container.stdout,
        ipv6Address: container.stdout.apply(() => ipv6Address),
        hostKey: hostKey.publicKeyOpenssh,
        user: "admin",
    };
}

/** The machine names of each cluster. */
const clusters = config.requireObject<{ shop: string[]; lab?: string[] }>("machines");

function cluster(name: string, machines: string[], firstAddress: number, settings: object = {}) {
    return new KubeadmCluster(name, {
        hosts: Object.fromEntries(machines.map((each, index) => [each, machine(name, each, firstAddress + index)])),
        hostsKey: login.privateKeyOpenssh,
        ...config.requireObject<object>("settings"),
        ...settings,
    });
}

const shop = cluster("shop", clusters.shop, 11);
// The program exports nothing of this cluster, and the CLI must still find it.
if (clusters.lab !== undefined) {
    cluster("lab", clusters.lab, 21, { encryptionKeyVersion: 1 });
}

export const kubeconfig = shop.kubeconfig;
export const nodes = shop.nodes;
