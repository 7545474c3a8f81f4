import * as pulumi from "@pulumi/pulumi";
import type { KubeadmClusterArgs } from "../../../components/kubeadmCluster/args";
import { bastionKeyOf } from "../../support/awsOutputs";
import { hostsOf } from "../../support/hosts";
import { type Mistake, type Program, refusesAll, simulate, useOutdatedState } from "../../support/mockStack";
import { localVolume } from "../../support/simulatedCluster";
import { WatchedCluster } from "../../support/watchedCluster";

const names = ["load-balancer", "control-plane-1", "control-plane-2", "control-plane-3", "worker-1"];

const mistakes: readonly Mistake[] = [
    {
        title: "a new image for all servers",
        edit: { hosts: serversOf(names, names) },
        refusal: /3 of 3 etcd members would lose their disks/,
        wayOut: (stack) => stack.up({ hosts: serversOf(names, ["control-plane-1"]) }),
    },
    {
        title: "a new image for a server with a local volume",
        given: simulate("volume", localVolume),
        edit: { hosts: serversOf(names, ["worker-1"]) },
        refusal: /worker-1 holds the local volumes of shop\/orders/,
    },
    {
        title: "missing entries of all workers",
        edit: { hosts: serversOf(names.slice(0, 4)) },
        refusal: /add worker to confirmDeletion/,
    },
    {
        title: "missing entries of two control planes",
        edit: { hosts: serversOf(["load-balancer", "control-plane-1", "worker-1"]) },
        refusal: /etcd would shrink from 3 members to 1/,
    },
    { title: "an outdated state", given: useOutdatedState, refusal: /state: this Pulumi state is outdated/ },
    {
        title: "a skipped minor",
        edit: { kubernetesVersion: "1.37.1" },
        refusal: /1\.35\.5 cannot become 1\.37\.1/,
    },
    { title: "another name", edit: { name: "prod" }, refusal: /clusterName: dev cannot become prod/ },
];

const program: Program = async ({ name, hosts, ...args }) => {
    const hostsKey = pulumi.secret(bastionKeyOf("none"));
    // The component validates its arguments.
    const cluster = new WatchedCluster(String(name), { ...args, hosts, hostsKey } as KubeadmClusterArgs);
    await cluster.data;
    return cluster.registered;
};

describe("the component, when its operator makes mistakes,", () => {
    refusesAll(program, { name: "dev", hosts: serversOf(names), kubernetesVersion: "1.35.5" }, mistakes);
});

/** The entries of `hosts` for these servers. Those in `rebuilt` have another identity, as after a change of image. */
function serversOf(servers: readonly string[], rebuilt: readonly string[] = []): object {
    const hosts = hostsOf(names);
    return Object.fromEntries(
        servers.map((name) => [
            name,
            { ...hosts[name], identity: `${name} debian-${rebuilt.includes(name) ? 13 : 12}` },
        ]),
    );
}
