import * as pulumi from "@pulumi/pulumi";
import type { LimitFunction } from "p-limit";
import { resolveKnown, resolveOutputs } from "../../base/resolveOutputs";
import { whileEngineRuns } from "../machine/engineSignal";
import { nodeNameOf, resourceNameOf } from "../machine/machine";
import type { LoginPace } from "../machine/loginPace";
import { scriptStep } from "../machine/peerScript";
import { ProgramStep } from "../machine/programStep";
import { RemoteScript } from "../machine/remoteScript";
import { type RemoteRun, runRemotely } from "../machine/runScript";
import type { StepServer } from "../machine/stepServer";
import { warningsIn } from "../machine/stepWarnings";
import type { NodeArgs } from "../node/context";
import type { JoinArgs } from "../node/node";
import { reversibleSteps } from "../node/runStep";
import { needsServingCertificate } from "../node/serving";
import * as steps from "../node/stepList";
import { bootstrapToken, issueKubeletCertificate, type WorkerIdentity } from "../pki/workerCredentials";
import { admitCall, joinCall, storeJoin } from "./storedScripts";
import { runsOf } from "./workerScripts";

/** What all workers of a cluster share during one `pulumi up`. */
export interface WorkerRuntime {
    readonly server: StepServer;
    /** Limits how many workers are configured concurrently, which caps the number of SSH connections. */
    readonly slots: LimitFunction;
    /** Set if the program does not configure the machines' sshd. */
    readonly pace?: LoginPace | undefined;
    /** Names of the nodes that existed after the last completed `pulumi up`. */
    readonly knownNodes: readonly string[];
    /** The start time of this `pulumi up`, in ISO 8601. */
    readonly now: string;
}

/**
 * A worker node. Three Pulumi resources set up each machine once: `prepare` installs the software, `admit` creates a
 * bootstrap token, and `join` runs `kubeadm join`. The pool's rolling update applies all later changes.
 */
export class Worker {
    readonly prepared: ProgramStep;
    private readonly identity: pulumi.Output<WorkerIdentity>;
    private readonly token: pulumi.Output<string>;
    /** Whether prepare.sh has already run in this `pulumi up`. */
    private isPrepared = false;
    private certified: Promise<NodeArgs> | undefined;

    constructor(
        readonly args: NodeArgs,
        private readonly runtime: WorkerRuntime,
        private readonly parent: pulumi.Resource,
    ) {
        const { machine, context, admission } = args;
        const seed = context.pki.workerSeed;
        this.identity = pulumi.output({ seed, node: nodeNameOf(machine), machine: machine.identity });
        this.token = this.identity.apply(bootstrapToken);
        this.prepared = new ProgramStep(
            `${resourceNameOf(machine)}-${steps.prepare.name}`,
            {
                server: runtime.server,
                triggers: [machine.identity],
                // `since` is a timestamp that changes with each attempt to add the machine. The changed input makes
                // Pulumi prepare the machine again, with the current join configuration.
                stdin: admission.since,
                reads: [this.identity, machine.connection, machine.address, context.endpoint],
                run: (signal) => runtime.slots(() => this.prepare(signal)).then(() => ""),
            },
            { parent, dependsOn: [...args.dependsOn], deleteBeforeReplace: machine.surges !== true },
        );
    }

    /**
     * Declares two Command resources: `admit` creates the bootstrap token, and `join` runs `kubeadm join`. Returns the
     * `join` resource.
     */
    join({ removalMarker, dependsOn }: Omit<JoinArgs, "settlesAfter">): RemoteScript {
        const { args, parent, token, prepared } = this;
        const { identity, surges = false } = args.machine;
        const name = resourceNameOf(args.machine);
        const after = [...dependsOn, ...reversibleSteps(args, prepared, parent)];
        // Never change this resource's URN. If the URN changed, Pulumi would run the delete command, which drains the
        // node and removes it from the cluster.
        const admit = (...turn: pulumi.Resource[]): pulumi.Resource =>
            scriptStep(
                `${name}-${steps.admit.name}`,
                {
                    ...admitCall(args, token),
                    identity,
                    surges,
                    onUpdate: "run",
                    onDelete: "run",
                    limitSeconds: steps.admit.limitSeconds,
                },
                { parent, dependsOn: [...after, ...turn], deletedWith: removalMarker },
            );
        const admitted = this.runtime.pace?.declare([identity, after.map(({ urn }) => urn)], admit) ?? admit();
        return new RemoteScript(
            `${name}-${steps.join.name}`,
            { ...joinCall(args, token), identity, surges, onUpdate: "nothing", limitSeconds: steps.join.limitSeconds },
            { parent, dependsOn: [prepared, admitted] },
        );
    }

    /**
     * Labels a new node as soon as it joins a running cluster. Other nodes may be draining, and their pods may need
     * these labels to be scheduled here.
     */
    async labelIfNew(): Promise<void> {
        const { knownNodes, slots } = this.runtime;
        if (this.isPrepared && knownNodes.length > 0 && (await this.isNew())) {
            // Ignore errors, because the pool's rolling update sets the labels again and reports any failure.
            await slots(() => whileEngineRuns((signal) => this.finish(signal))).catch(() => undefined);
        }
    }

    async prepare(signal: AbortSignal): Promise<void> {
        if (!this.isPrepared) {
            await this.run([...runsOf("prepare", this.args), storeJoin(await this.withCertificate())], signal);
            this.isPrepared = true;
        }
    }

    async reconfigure(signal: AbortSignal): Promise<void> {
        await this.run(runsOf("reconfigure", await this.withCertificate()), signal);
    }

    finish(signal: AbortSignal): Promise<void> {
        return this.run(runsOf("finish", this.args, this.token), signal);
    }

    private async run(runs: readonly RemoteRun[], signal: AbortSignal): Promise<void> {
        const node = await resolveKnown(nodeNameOf(this.args.machine));
        const onLine = (line: string): void => {
            const [warning] = warningsIn(line);
            if (warning !== undefined) {
                void pulumi.log.warn(warning, this.parent);
            } else if (line.startsWith(`${node}: `)) {
                logProgress(line, this.parent);
            }
        };
        // Use fewer SSH attempts for an existing machine. There is no boot to wait for, and retrying a machine that is
        // down would delay the whole pool.
        const attempts = (await this.isNew()) ? {} : { dialErrorLimit: 6 };
        for (const run of runs) {
            await runRemotely({ ...run, connection: { ...run.connection, ...attempts } }, { signal, onLine });
        }
    }

    /** Whether this `pulumi up` adds the machine, or retries a failed attempt to add it. */
    private async isNew(): Promise<boolean> {
        return (await resolveOutputs(this.args.admission.since)) === this.runtime.now;
    }

    /** The worker's arguments with its kubelet's serving certificate, which is issued once per `pulumi up`. */
    private withCertificate(): Promise<NodeArgs> {
        return (this.certified ??= this.issueCertificate());
    }

    private async issueCertificate(): Promise<NodeArgs> {
        const { args, identity } = this;
        if (!needsServingCertificate(args)) {
            return args;
        }
        const known = await resolveKnown({
            identity,
            address: args.machine.address,
            ca: args.context.pki.ca("kubernetes"),
        });
        const { certPem, keyPem } = await issueKubeletCertificate(known.identity, known.address, known.ca);
        return { ...args, serving: { certPem: pulumi.output(certPem), keyPem: pulumi.secret(keyPem) } };
    }
}

/** Shows a status line beside the resource. Pulumi does not repeat it in the final diagnostics. */
export function logProgress(line: string, resource: pulumi.Resource): void {
    void pulumi.log.info(line, resource, undefined, true);
}
