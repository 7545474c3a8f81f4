import { local } from "@pulumi/command";
import * as pulumi from "@pulumi/pulumi";
import { withoutDependencies } from "../../base/withoutDependencies";
import { isPeers, type Peers, peerValues, runOnPeer, type Target } from "./peers";
import { asRoot, commandOf, nothing, RemoteScript, replacesOnChange, type StepArgs } from "./remoteScript";
import { unpack } from "./script";

const variable = "PULUMI_KUBEADM_PEERS";

export interface PeerScriptArgs extends StepArgs {
    readonly connection: Peers;
    /** Whether the resource can be deleted although no machine is available. @default false */
    readonly deleteIsOptional?: boolean;
}

/**
 * Like `RemoteScript`, but on the first available of several machines. The stdin is the same. In place of `connection`,
 * the secret `environment` holds run-on-peer.sh with the logins.
 */
export class PeerScript extends local.Command {
    constructor(name: string, args: PeerScriptArgs, opts: pulumi.CustomResourceOptions) {
        const { inputs, options } = commandOf(
            args,
            (action) => `exec 3<&0; printenv ${variable} | ${unpack} | bash -s -- ${action}`,
        );
        const values = pulumi.output({
            ...peerValues(args.connection),
            NODE: name,
            REMOTE_COMMAND: asRoot(args.limitSeconds),
            REMOTE_INPUT: "",
            DELETE_IS_OPTIONAL: args.deleteIsOptional === true,
        });
        const environment = values.apply((known) => ({ [variable]: runOnPeer.pack(known) }));
        const isOnlyCreated = replacesOnChange(args);
        super(
            name,
            {
                ...inputs,
                ...(isOnlyCreated ? { update: nothing } : {}),
                // The step must outlive each of the machines, so it depends on none.
                environment: pulumi.secret(withoutDependencies(environment)),
            },
            // A replacement gets the latest logins anyway.
            pulumi.mergeOptions(opts, { ...options, ignoreChanges: isOnlyCreated ? ["environment"] : [] }),
        );
    }
}

export type ScriptStep = RemoteScript | PeerScript;

export function isScriptStep(resource: pulumi.Resource): resource is ScriptStep {
    return resource instanceof RemoteScript || resource instanceof PeerScript;
}

/** Declares a step that runs on one machine, or on any of several. The two kinds have different URNs. */
export function scriptStep(
    name: string,
    { connection, ...args }: StepArgs & { readonly connection: Target },
    opts: pulumi.CustomResourceOptions,
): ScriptStep {
    return isPeers(connection)
        ? new PeerScript(name, { ...args, connection }, opts)
        : new RemoteScript(name, { ...args, connection }, opts);
}
