import * as pulumi from "@pulumi/pulumi";
import { PrivateKey } from "@pulumi/tls";
import { resolveKnown } from "../../../base/resolveOutputs";
import type { Machine } from "../../machine/machine";
import { ProgramStep } from "../../machine/programStep";
import { runLocally } from "../../machine/runScript";
import { quote } from "../../machine/script";
import { StepServer } from "../../machine/stepServer";
import { deriveHostKey } from "./hostKey";
import { containerOf, type LocalMachineArgs, machineImage, machineOf } from "./machine";

export interface WorkerMachinesArgs {
    readonly login: PrivateKey;
    /** The names of the resources in the Pulumi state. */
    readonly existingResources: ReadonlySet<string>;
}

/** The containers of all workers. Each container is a single Pulumi resource, to keep the state small. */
export class WorkerMachines extends pulumi.ComponentResource {
    private readonly server: StepServer;

    constructor(
        name: string,
        private readonly args: WorkerMachinesArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        // Never change this Pulumi type token. It is part of the containers' URNs, so a change would delete them all.
        super("kubeadm:platforms:LocalMachine", name, {}, opts);
        this.server = new StepServer(args.login.publicKeyOpenssh);
        this.registerOutputs();
    }

    add(name: string, args: LocalMachineArgs): Machine {
        // Older versions of pulumi-kubeadm generated a random SSH host key for each worker. Keep using that key if it
        // is in the Pulumi state.
        const hostKey = this.args.existingResources.has(`${name}-host-key`)
            ? new PrivateKey(`${name}-host-key`, { algorithm: "ED25519" }, { parent: this })
            : args.login.privateKeyOpenssh.apply((secret) => deriveHostKey(secret, args.spec.name));
        const { script, values, triggers } = containerOf(args, hostKey.privateKeyOpenssh);
        const container = new ProgramStep(
            name,
            {
                server: this.server,
                triggers,
                reads: values,
                run: async (signal) => runLocally(script.render(await resolveKnown(values)), { signal }),
                delete: removeContainer(`${args.clusterName}-${args.spec.name}`),
                logging: "stderr",
            },
            {
                parent: this,
                dependsOn: args.dependsOn,
                deleteBeforeReplace: true,
                // Never update this resource in place. Its `stdout` holds the container ID, which identifies the
                // machine. An update would overwrite the ID, so the machine would look replaced and its node would be
                // removed from the cluster.
                ignoreChanges: ["create", "update", "delete", "stdin"],
            },
        );
        return machineOf(args, pulumi.unsecret(hostKey.publicKeyOpenssh), container);
    }
}

/**
 * The shell command that deletes a container. Docker cannot kill frozen processes, so on failure the command thaws the
 * container's cgroups and retries. The logic follows `remove_container` in local-machine.sh. Keep the command short:
 * the Pulumi state stores one copy per worker.
 */
export function removeContainer(name: string): string {
    const thaw = 'echo THAWED | tee $(find /f -path "*$0*/freezer.state")';
    return [
        `id=$(docker ps -aq --no-trunc -f ${quote(`name=^${name}$`)}) || exit`,
        'if [ -z "$id" ] || docker rm -fv $id; then exit; fi',
        `docker run --rm --net none --entrypoint sh -v /sys/fs/cgroup/freezer:/f ${machineImage} -c '${thaw}' $id`,
        "docker rm -fv $id",
    ].join("\n");
}
