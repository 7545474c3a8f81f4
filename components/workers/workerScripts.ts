import { createHmac } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { throughProxy } from "../machine/httpProxy";
import { nodeNameOf } from "../machine/machine";
import type { RemoteRun } from "../machine/runScript";
import type { NodeArgs } from "../node/context";
import { drain, membership, prepareScript, settleScript, storedJoin } from "../node/scripts";
import { needsServingCertificate } from "../node/serving";
import { drainValues, membershipValues, podNetworkValues, prepareValues, settleValues } from "../node/steps";
import { sysctlScripts } from "../node/sysctls";
import type { Revision } from "./revisions";

/**
 * Builds the call of prepare.sh, which installs the node software on a new machine. On a running node, the script only
 * downloads the software, for the rolling update to install.
 */
export function prepareRun(args: NodeArgs): RemoteRun {
    const values = { ...prepareValues(args), ...podNetworkValues(args) };
    return { ...onMachine(args), script: prepareScript(args), values, limitSeconds: 900 };
}

/** Reapplies the sysctls from the stack config, because the node setup script (prepare.sh) overwrites some of them. */
export function sysctlRuns({ machine, context }: NodeArgs): RemoteRun[] {
    return sysctlScripts(context.sysctls).map(({ script, values }) => ({
        connection: machine.connection,
        script,
        values: { NODE: nodeNameOf(machine), ...values, PREPARED: "" },
        limitSeconds: 900,
    }));
}

/**
 * Builds two script calls. The first drains the node if containerd's version or the kubelet's minor version changes.
 * The second reconfigures the machine.
 */
export function reconfigureRuns(args: NodeArgs): RemoteRun[] {
    return [
        { connection: args.context.admin.connection, script: drain, values: drainValues(args), limitSeconds: 3000 },
        { ...onMachine(args), script: settleScript(args), values: settleValues(args), limitSeconds: 3000 },
    ];
}

/** Sets labels and taints, waits until the node is Ready, uncordons it and revokes its bootstrap token. */
export function membershipRun(args: NodeArgs, token: pulumi.Output<string>): RemoteRun {
    const values = membershipValues(args, token);
    return { connection: args.context.admin.connection, script: membership, values, limitSeconds: 900 };
}

/** Computes checksums of a worker's setup scripts and their variables, to detect when the worker needs an update. */
export function revisionOf(worker: NodeArgs): pulumi.Output<Revision> {
    const none = pulumi.output("");
    // Blank out the machine's name and address before hashing. The hash is then known in a preview, and is equal for
    // workers with equal settings.
    const anonymous = {
        name: "",
        nodeName: none,
        address: none,
        ipv6Address: undefined,
        identity: none,
        kubeletArgs: {},
    };
    const args = {
        ...worker,
        machine: { ...worker.machine, ...anonymous },
        customName: undefined,
        ...(needsServingCertificate(worker)
            ? { serving: { certPem: pulumi.output(worker.renewal), keyPem: none } }
            : {}),
    };
    const contentOf = (run: RemoteRun): unknown => {
        const { script, values } = throughProxy(run.httpProxy, run);
        script.check(Object.keys(values));
        return [script.text, values];
    };
    // Use an HMAC, because a plain hash would let an attacker test guesses of the passwords in `content`.
    const checksum = (content: unknown[]): pulumi.Output<string> =>
        pulumi
            .all([worker.context.pki.encryptionSeed, content])
            .apply(([seed, known]) =>
                createHmac("sha256", seed).update(JSON.stringify(known)).digest("hex").slice(0, 12),
            );
    return pulumi.unsecret(
        pulumi.output({
            machine: checksum([storedJoin.text, ...[prepareRun(args), ...reconfigureRuns(args)].map(contentOf)]),
            node: checksum([contentOf(membershipRun(args, none))]),
        }),
    );
}

function onMachine({ machine, context }: NodeArgs): Pick<RemoteRun, "connection" | "httpProxy"> {
    return { connection: machine.connection, httpProxy: context.httpProxy };
}
