import * as pulumi from "@pulumi/pulumi";
import type { Node } from "../node/node";
import { machinesOf, type Platform } from "../platforms/platform";
import { loginOf, type Machine } from "../machine/machine";

/** One node, as the stack output `nodes` shows it to the user. */
export interface NodeFacts {
    readonly name: string;
    /** The name in Kubernetes and etcd, if it differs from `name`. */
    readonly nodeName?: string;
    readonly role: string;
    readonly address: string;
    readonly version: string;
}

/** Builds the stack output `nodes`. */
export function nodeFacts(machines: readonly Machine[], version: string): pulumi.Output<NodeFacts[]> {
    return pulumi.all(
        machines.map(({ name, nodeName, role, address }) =>
            pulumi.all([nodeName, address]).apply(([node, text]) => ({
                name,
                ...(node === undefined ? {} : { nodeName: node }),
                role,
                address: text,
                version,
            })),
        ),
    );
}

/** For each control plane node, the date on which the first of its certificates expires. */
export function certificatesEnd(nodes: readonly Node[]): pulumi.Output<Record<string, string>> {
    const ends = nodes.map(({ machine, certificatesEnd: end }) => pulumi.all([machine.name, end]));
    return pulumi.all(ends).apply((all) => Object.fromEntries(all.filter(([, end]) => end !== "")));
}

/** The SSH command for each machine. It uses the key files that `npm start` writes, or the SSH agent. */
export function sshCommands(platform: Platform): pulumi.Output<Record<string, string>> {
    const { admin, adminKey } = platform;
    const machines = machinesOf(platform);
    const folder = `.state/${pulumi.getStack()}`;
    const usesAgent = machines[0]?.connection.privateKey === undefined;
    const sshWith = (key: string): string =>
        `ssh ${usesAgent ? "-o ForwardAgent=no" : `-i ${folder}/${key}`} -o UserKnownHostsFile=${folder}/known_hosts`;
    const sshToAdmin = sshWith(adminKey === undefined ? "login-key" : "admin-key");
    const identities = usesAgent ? "IdentityFile=none" : "IdentitiesOnly=yes";
    // Options for the ssh to the jump host. It runs as a ProxyCommand, so it inherits none from the main ssh command.
    const proxyOptions = `-F none -o BatchMode=yes -o ${identities} -o StrictHostKeyChecking=yes`;
    const entries = machines.map((machine) => {
        const { name, connection } = machine;
        const { proxy } = connection;
        const ssh = machine === admin ? sshToAdmin : sshWith("login-key");
        const jump =
            proxy === undefined
                ? ""
                : pulumi.interpolate` -o ProxyCommand="${sshToAdmin} ${proxyOptions} -W %h:%p ${loginOf(proxy)}"`;
        return pulumi.all([name, pulumi.interpolate`${ssh}${jump} ${loginOf(connection)}`]);
    });
    return pulumi.all(entries).apply((all) => Object.fromEntries(all));
}
