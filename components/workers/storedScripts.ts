/*
 * Saves two scripts as files:
 * - join.sh, on each worker, runs `kubeadm join`.
 * - admit.sh, on the admin machine if there is one, creates a worker's bootstrap token or removes the worker.
 *
 * The workers' Command resources only call these files. Their inputs therefore stay small, and do not change with the
 * cluster's settings or this package's version.
 *
 * Keep the scripts' paths and variables backward compatible, because the Pulumi state may hold delete commands from an
 * older version of this package.
 */
import * as pulumi from "@pulumi/pulumi";
import { withoutDependencies } from "../../base/withoutDependencies";
import { yamlDocument } from "../../base/yamlDocument";
import { isMachine } from "../machine/peers";
import { RemoteScript, type RemoteScriptArgs } from "../machine/remoteScript";
import type { RemoteRun } from "../machine/runScript";
import { assignments, gzip, quote, Script } from "../machine/script";
import type { NodeArgs, NodeContext } from "../node/context";
import { joinDocument } from "../node/documents";
import { runOf } from "../node/runStep";
import { admit } from "../node/stepList";
import { storedAdmit, storedJoin } from "../node/scripts";
import { admitValues, discovery, joinValues } from "../node/steps";

const store = new Script("components/workers/store-script.sh");
const admitPath = "/var/lib/pulumi-kubeadm/steps/admit";
const joinPath = "/var/lib/pulumi-kubeadm/steps/join";

type Call = Pick<RemoteScriptArgs, "connection" | "script" | "values">;

/** Saves admit.sh on the admin machine, if there is one. Returns the resources to wait for before calling it. */
export function storeAdmit(name: string, context: NodeContext, opts: pulumi.CustomResourceOptions): pulumi.Resource[] {
    const { admin, adminKubeconfig } = context;
    if (!isMachine(admin)) {
        return [];
    }
    const text = pulumi.all([adminKubeconfig, clientKey(context)]).apply(([kubeconfig, key]) => {
        // Keep the private key off the disk: replace it in the kubeconfig with $CLIENT_KEY, which callers set.
        const expression = kubeconfig.split(key).map(quote).join('"$CLIENT_KEY"');
        return `KUBECONFIG_TEXT=${expression}\n${storedAdmit.text}`;
    });
    const stored = new RemoteScript(
        name,
        {
            connection: admin.connection,
            identity: admin.identity,
            script: store,
            values: { NODE: admin.name, STORED_PATH: admitPath, STORED_TEXT: text },
            limitSeconds: 60,
            onUpdate: "run",
        },
        opts,
    );
    return [stored, admin.resource];
}

/** Builds the command that runs admit.sh to create a worker's bootstrap token. */
export function admitCall(args: NodeArgs, token: pulumi.Output<string>): Call | RemoteRun {
    const { admin } = args.context;
    if (!isMachine(admin)) {
        // No machine is certain to outlive the worker, so the state holds the whole script.
        return runOf(admit, args, token);
    }
    const values = Object.entries(admitValues(args, token)).filter(([name]) => name !== "KUBECONFIG_TEXT");
    // Wait for admit.sh to exist. If its machine was just replaced, Pulumi may still be uploading the script.
    return call(`until [[ -e ${admitPath} ]] || ((SECONDS > 300)); do sleep 1; done\nsource ${admitPath}\n`, {
        connection: admin.connection,
        values: { ...Object.fromEntries(values), CLIENT_KEY: clientKey(args.context) },
    });
}

/**
 * Stores join.sh on a worker. The embedded JoinConfiguration omits the bootstrap token and the CA hash, which are
 * passed in when the script runs.
 */
export function storeJoin(args: NodeArgs): RemoteRun {
    const text = pulumi
        .output({ ...joinValues(args, pulumi.output("")), CONFIG: joinDocument(args) })
        .apply((values) => [...assignments(values), "CONFIG+=$'\\n'$DISCOVERY", storedJoin.text].join("\n"));
    return {
        connection: args.machine.connection,
        script: store,
        values: { NODE: args.machine.name, STORED_PATH: joinPath, STORED_TEXT: text },
        limitSeconds: 60,
    };
}

/** Builds the command that runs join.sh, which `storeJoin` has saved on the worker. */
export function joinCall({ machine, context }: NodeArgs, token: pulumi.Output<string>): Call {
    const DISCOVERY = discovery(context, token).apply((bootstrapToken) =>
        yamlDocument({ discovery: { bootstrapToken } }),
    );
    return call(`source ${joinPath}\n`, { connection: machine.connection, values: { DISCOVERY } });
}

function call(text: string, { connection, values }: Omit<Call, "script">): Call {
    const detach = <T extends object>(inputs: T): T =>
        Object.fromEntries(Object.entries(inputs).map(([key, value]) => [key, withoutDependencies(value)])) as T;
    return {
        connection: detach(connection),
        values: detach(values),
        script: (known) => Buffer.from(gzip([...assignments(known), text].join("\n"))).toString("base64"),
    };
}

function clientKey({ pki }: NodeContext): pulumi.Output<string> {
    return pki.steps.keyPem.apply((pem) => Buffer.from(pem).toString("base64"));
}
