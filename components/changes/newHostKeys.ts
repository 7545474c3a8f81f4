import * as pulumi from "@pulumi/pulumi";
import { throwAll } from "../../base/problems";
import { askMachine } from "../machine/askMachine";
import { Script } from "../machine/script";
import {
    compareHost,
    configuredConnection,
    type MachineIdentities,
    machineIdentities,
} from "../platforms/hosts/identity";
import { usedHosts } from "../platforms/hosts/rules";
import type { ClusterConfig } from "../../config/clusterConfig";
import { advise } from "./announce";
import type { ClusterFacts, CarriedOverFacts } from "./clusterFacts";
import { isRestored } from "./restores";

export const readClaim = new Script("components/platforms/hosts/read-claim.sh");

/**
 * Determines which configured hosts were replaced or reinstalled. A host with a new SSH host key counts as the same
 * machine if it still has this cluster's ownership file, /var/lib/pulumi-kubeadm/machine-of.
 */
export async function recognizeMachines(
    config: ClusterConfig,
    before: ClusterFacts | undefined,
    after: CarriedOverFacts,
    opts: pulumi.InvokeOptions,
): Promise<MachineIdentities> {
    if (before?.machines === undefined || before.platform !== config.platform) {
        return {};
    }
    const isReplaced = (name: string): boolean =>
        isRestored(before, after) || after.generations[name] !== before.generations[name];
    const withNewKey = usedHosts(config).filter(
        ([name, host]) => compareHost(before, name, host) === "new-key" && !isReplaced(name),
    );
    const rekeyed: string[] = [];
    // Check one machine at a time, because a bastion limits concurrent logins.
    for (const [name] of withNewKey) {
        if (await hasClusterClaim(config, before, name, opts)) {
            rekeyed.push(name);
        }
    }
    return machineIdentities(config, before, rekeyed);
}

async function hasClusterClaim(
    config: ClusterConfig,
    { machines, identities }: MachineIdentities,
    name: string,
    opts: pulumi.InvokeOptions,
): Promise<boolean> {
    const connection = configuredConnection(config, name);
    const output = connection === undefined ? "" : await askMachine(connection, readClaim, { NODE: name }, opts);
    const claim = /^claim:(.*)$/m.exec(output)?.[1];
    if (claim !== undefined) {
        return `${claim} `.startsWith(`${machines?.[name] ?? ""} `);
    }
    const problem = `hosts: ${name} has a new hostKey, but SSH with that key failed (${output.trim().split("\n").at(-1) ?? ""})`;
    if (!pulumi.runtime.isDryRun()) {
        throwAll("this change", [`${problem}; fix the hostKey value, or try again when the machine is up`]);
    }
    await advise(
        `${problem}; pulumi up will connect again to check whether the machine was reinstalled, ` +
            "and will replace the node only if it was",
        opts.parent,
    );
    return identities?.[name] !== undefined;
}
