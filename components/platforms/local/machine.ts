import type { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { PrivateKey } from "@pulumi/tls";
import type { MachineSize } from "../../../config/pools";
import { LocalScript, type LocalScriptArgs } from "../../machine/localScript";
import { Script } from "../../machine/script";
import type { Connection, Machine, Role } from "../../machine/machine";

const localMachine = new Script("components/platforms/local/local-machine.sh");

/** The image that `npm start` builds. */
export const machineImage = "pulumi-kubeadm/machine:bookworm";

/** The desired state of a local machine. */
export interface LocalMachineSpec {
    readonly name: string;
    readonly role: Role;
    readonly pool: string;
    readonly address: string;
    readonly ipv6Address?: string | undefined;
    readonly size: MachineSize;
    /** Counts the replacements that the user requested for this machine. A new value recreates the container. */
    readonly generation: number;
    /** The id of the cluster's last etcd restore; empty if there was none. A new id recreates the container. */
    readonly origin: string;
}

export interface LocalMachineArgs {
    readonly spec: LocalMachineSpec;
    /** Space-separated Docker port mappings, such as `127.0.0.1:16443:6443`. */
    readonly publish: string;
    /** Overrides for the SSH connection. By default, SSH connects directly to the machine's IP address. */
    readonly way: Partial<Pick<Connection, "host" | "port" | "proxy">>;
    readonly login: PrivateKey;
    readonly clusterName: string;
    /** Resources that must exist before the container is created. */
    readonly dependsOn: pulumi.Input<pulumi.Resource[]>;
}

/** A container with systemd and sshd. */
export class LocalMachine extends pulumi.ComponentResource {
    readonly machine: Machine;

    constructor(name: string, args: LocalMachineArgs, opts: pulumi.ComponentResourceOptions) {
        super("kubeadm:platforms:LocalMachine", name, describe(args), opts);

        const hostKey = new PrivateKey(`${name}-host-key`, { algorithm: "ED25519" }, { parent: this });
        const container = new LocalScript(name, containerOf(args, hostKey.privateKeyOpenssh), {
            parent: this,
            dependsOn: args.dependsOn,
        });
        this.machine = machineOf(args, hostKey.publicKeyOpenssh, container);
        this.registerOutputs();
    }
}

/**
 * Returns the script and variables for creating a machine's container, along with the values that force a new container
 * when they change.
 */
export function containerOf(
    { spec, publish, clusterName, login }: LocalMachineArgs,
    privateHostKey: pulumi.Output<string>,
): LocalScriptArgs {
    return {
        script: localMachine,
        values: {
            NODE: spec.name,
            CLUSTER: clusterName,
            ADDRESS: spec.address,
            IPV6_ADDRESS: spec.ipv6Address ?? "",
            IMAGE: machineImage,
            PUBLISH: publish,
            CPUS: spec.size.cpus ?? "",
            MEMORY_MEBIBYTES: spec.size.memoryMebibytes ?? "",
            HOST_KEY: privateHostKey,
            AUTHORIZED_KEY: login.publicKeyOpenssh,
        },
        triggers: [spec.address, publish, ...Object.entries(replacementInputs(spec)).map((entry) => entry.join(" "))],
    };
}

export function machineOf(
    { spec, login, way }: LocalMachineArgs,
    publicHostKey: pulumi.Output<string>,
    container: local.Command,
): Machine {
    return {
        name: spec.name,
        role: spec.role,
        pool: spec.pool,
        connection: {
            host: spec.address,
            user: "admin",
            privateKey: login.privateKeyOpenssh,
            hostKey: publicHostKey.apply((key) => key.trim()),
            dialErrorLimit: 20,
            ...way,
        },
        address: pulumi.output(spec.address),
        ipv6Address: spec.ipv6Address,
        identity: container.stdout,
        resource: container,
    };
}

/** The machine's properties as shown in a preview. */
function describe({ spec, publish }: LocalMachineArgs): pulumi.Inputs {
    return { address: spec.address, publish, ...replacementInputs(spec) };
}

/** Returns the settings that make Pulumi recreate the container when one of them changes. */
function replacementInputs({ size, generation, origin }: LocalMachineSpec): Readonly<Record<string, number | string>> {
    return {
        ...size,
        ...(generation === 0 ? {} : { generation }),
        ...(origin === "" ? {} : { restore: origin }),
    };
}
