import * as pulumi from "@pulumi/pulumi";
import type { ClusterConfig } from "../../../config/clusterConfig";
import { type HttpProxy, throughProxy } from "../../machine/httpProxy";
import type { Machine, Role } from "../../machine/machine";
import { LocalScript } from "../../machine/localScript";
import { loginValues } from "../../machine/login";
import { overSshAfterBoot } from "../../machine/overSsh";
import { readScript, Script } from "../../machine/script";
import type { HostSettings } from "./settings";

const claimMachine = new Script(
    "components/platforms/hosts/claim-machine.sh",
    "await-address.sh",
    "used-machine.sh",
    "registry-mirror.sh",
    "clear-machine.sh",
    "keepalived.sh",
    "packages.sh",
    "missing-packages.sh",
);
const takeOverMachine = claimMachine.with("take-over.sh");
const nameCheck = readScript("components/platforms/hosts/refuse-if-replaced.sh").trimEnd();

/** A machine's SSH settings as Pulumi inputs, which may be unknown until the machine is created. */
export type HostInputs = {
    readonly [Field in keyof HostSettings]: pulumi.Input<Exclude<HostSettings[Field], undefined>>;
};

/** An existing machine and its role in the cluster. */
export interface HostSpec extends HostInputs {
    readonly name: string;
    readonly role: Role;
    readonly pool: string;
    /** How many times this machine has been replaced through the config key `replace`. */
    readonly generation: number;
    /**
     * The machine's ID, based on its first SSH host key. If the ID changes, Pulumi replaces the machine.
     * @default the current SSH host key
     */
    readonly claimedAs?: string | undefined;
    /**
     * The value of the config key `adoption`. Set only if the machine was part of an existing cluster that this stack
     * took over. With `adoption: observe`, the stack neither marks the machine as its own nor wipes it on deletion.
     */
    readonly adoption?: ClusterConfig["adoption"];
}

export interface HostMachineArgs {
    readonly spec: HostSpec;
    readonly origin: string;
    readonly loginKey: pulumi.Output<string> | undefined;
    /** The cluster name and id, which are written to the machine to mark this cluster as its owner. */
    readonly cluster: pulumi.Output<string>;
    /** The SSH jump host; undefined if this computer connects directly. */
    readonly over: Pick<Machine, "name" | "connection"> | undefined;
    readonly httpProxy: HttpProxy | undefined;
    readonly prefix: string;
    readonly mayBeBooting: boolean;
}

/**
 * Reserves an existing machine for this stack. Creating the resource marks the machine as in use; deleting the resource
 * wipes the cluster's data from the machine.
 */
export class HostMachine extends pulumi.ComponentResource {
    readonly machine: Machine;

    constructor(
        name: string,
        { spec, origin, loginKey, cluster, over, prefix, httpProxy, mayBeBooting }: HostMachineArgs,
        opts: pulumi.ComponentResourceOptions,
    ) {
        const { name: node, role, pool, address, host = address, port, user, hostKey } = spec;
        const claimedAs = pulumi.output(hostKey).apply((key) => spec.claimedAs ?? key);
        const identity = { address, hostKey: claimedAs, ...replacementInputs(spec, origin) };
        const identityText = pulumi.output(identity).apply((parts) => Object.values(parts).join(" "));
        const way = { host, ...(port === undefined ? {} : { port }), user };
        const description = { ...way, ...(over === undefined ? {} : { over: over.name }), ...identity };
        super("kubeadm:platforms:HostMachine", name, description, opts);

        const proxy = over === undefined ? {} : { proxy: over.connection };
        const connection = { ...way, ...(loginKey === undefined ? {} : { privateKey: loginKey }), hostKey, ...proxy };
        const { script, values } = throughProxy(httpProxy, {
            script: spec.adoption === undefined ? claimMachine : takeOverMachine,
            values: {
                NODE: node,
                CLUSTER: cluster,
                IDENTITY: identityText,
                ADDRESS: address,
                ROLE: role,
                NAME_CHECK: nameCheck,
            },
        });
        const claim = (): LocalScript =>
            new LocalScript(
                name,
                {
                    script: overSshAfterBoot,
                    values: {
                        NODE: node,
                        MAY_BE_BOOTING: mayBeBooting,
                        REMOTE_SCRIPT: pulumi.output(values).apply((known) => script.pack(known)),
                        ...loginValues(connection),
                    },
                    triggers: Object.entries(identity).map(([part, value]) => pulumi.interpolate`${part} ${value}`),
                    deletesWithLatest: true,
                },
                pulumi.mergeOptions({ parent: this }, { dependsOn: opts.dependsOn ?? [] }),
            );
        const resource = spec.adoption === "observe" ? undefined : claim();
        this.machine = {
            name: node,
            ...(prefix === "" ? {} : { prefix }),
            role,
            pool,
            isCleared: true,
            connection,
            address: pulumi.output(address),
            ipv6Address: spec.ipv6Address,
            // `resource` marks the machine as in use, and wipes the machine when deleted. Its ID is included only so
            // that everything on the machine depends on `resource`.
            identity: pulumi.all([resource?.id, identityText]).apply(([, text]) => text),
            resource: resource ?? this,
        };
        this.registerOutputs();
    }
}

/**
 * Returns replacement triggers. When one changes, Pulumi wipes the machine and sets it up again.
 * `generation` counts the replacements that the user requested. `origin` is the id of the last etcd restore.
 */
function replacementInputs({ generation }: HostSpec, origin: string): Readonly<Record<string, number | string>> {
    return {
        ...(generation === 0 ? {} : { generation }),
        ...(origin === "" ? {} : { restore: origin }),
    };
}
