import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { KubeadmCluster } from "../../../../components/kubeadmCluster/kubeadmCluster";

/* A program with servers of its own. An image changes in place, as on OpenStack; a disk size replaces the server. */
const config = new pulumi.Config();
const images = config.getObject<Record<string, string>>("images") ?? {};
const entries = config.requireObject<Record<string, { address: string; hostKey: string }>>("hosts");

/** The options of the programs in examples/clouds, if the stack names a server to rebuild. */
function rolling(name: string): pulumi.CustomResourceOptions {
    const rebuild = config.get("rebuild");
    return rebuild === undefined
        ? {}
        : { deleteBeforeReplace: true, ignoreChanges: name === rebuild ? [] : ["triggers"] };
}

const hosts = Object.entries(entries).map(([name, { address, hostKey }]) => {
    const image = images[name] ?? config.get("image") ?? "debian-12";
    const server = new local.Command(
        `server-${name}`,
        { create: image, triggers: [config.get("disk") ?? "40"] },
        rolling(name),
    );
    const identity =
        config.getBoolean("anonymous") === true ? {} : { identity: pulumi.interpolate`${server.id} ${image}` };
    return [name, { address: server.id.apply(() => address), hostKey, ...identity }] as const;
});

new KubeadmCluster(
    config.get("name") ?? "dev",
    {
        hosts: Object.fromEntries(hosts),
        hostsKey: config.requireSecret("hostsKey"),
        ...config.getObject<object>("args"),
    },
    {
        ...(config.getBoolean("parent") === true
            ? { parent: new pulumi.ComponentResource("my:index:Site", "site") }
            : {}),
        ...(config.getBoolean("alias") === true ? { aliases: [{ parent: pulumi.rootStackResource }] } : {}),
    },
);
