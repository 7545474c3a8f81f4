import assert from "node:assert/strict";
import { mkdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { keyPair } from "../../support/keyPair";
import { cacheFolder } from "./cacheFolder";
import { LocalCluster, type Settings, startDocker } from "./cluster";
import { controlPlanes } from "./clusters";
import { lines, pause, waitFor } from "./command";
import { containerMachine, type ExistingMachine, ExistingMachines } from "./existingMachines";
import { statusOf } from "./status";

/** The nodes that are adopted, by their names in `hosts`. */
export const adoptedNodes = [...controlPlanes, "worker-1", "worker-2"];

/** What the user writes before `adopt`, besides the machines and their login. */
export const beforeAdoption: Settings = { platform: "hosts", mirror: "file:///opt/mirror", allowCgroupV1: true };

/**
 * Machines in 172.31.NETWORK.0/24 and the stack that adopts them. All state is in files, so that a scenario that ran
 * with E2E_KEEP=1 can be resumed at any test.
 */
export class AdoptionSite {
    readonly cluster: LocalCluster;
    private readonly network: ExistingMachines;
    private readonly folder: string;

    constructor(
        stack: string,
        private readonly subnet: number,
        private readonly names: readonly string[],
    ) {
        this.cluster = new LocalCluster(stack);
        this.network = new ExistingMachines(`pulumi-kubeadm-${stack}`, `172.31.${subnet}`);
        this.folder = join(cacheFolder(), stack);
    }

    /** The private SSH key for all machines. */
    get key(): string {
        return this.read("key");
    }

    /** Removes what an earlier run left, creates these machines, and returns the value of `hosts`. */
    async create(names = this.names): Promise<Settings> {
        await this.remove();
        mkdirSync(this.folder, { recursive: true, mode: 0o700 });
        writeFileSync(join(this.folder, "key"), this.network.key);
        writeFileSync(join(this.folder, "key.pub"), this.network.publicKey);
        await this.network.start();
        return Object.fromEntries(await Promise.all(names.map(async (name) => [name, await this.make(name)] as const)));
    }

    async make(name: string): Promise<ExistingMachine> {
        const hostKey = keyPair();
        await this.container("create", name, hostKey.private, this.read("key.pub"));
        return { address: this.addressOf(name), user: "admin", hostKey: hostKey.public };
    }

    addressOf(name: string): string {
        return `172.31.${this.subnet}.${11 + this.names.indexOf(name)}`;
    }

    /** Runs kubectl on a control plane, which needs no stack. `args` is shell text. */
    kubectl(args: string, input = ""): Promise<string> {
        return this.cluster.onMachine(
            "control-plane-1",
            `kubectl --kubeconfig /etc/kubernetes/admin.conf ${args} <<'INPUT'\n${input}\nINPUT\n`,
        );
    }

    /** Waits until all pods are running and the set of containers is stable, then records it. */
    async recordContainers(): Promise<void> {
        const settled = await waitFor("the pods to settle", 600, async () => {
            const before = await this.containers();
            await pause(10_000);
            const pods = lines(await this.kubectl("get pods --all-namespaces --no-headers"));
            assert.deepEqual(
                pods.filter((pod) => !/ (\d+)\/\1 +Running | Completed /.test(pod)),
                [],
            );
            assert.deepEqual(await this.containers(), before);
            return before;
        });
        writeFileSync(join(this.folder, "containers"), settled.join("\n"));
    }

    async hasSameContainers(): Promise<void> {
        assert.deepEqual(await this.containers(), lines(this.read("containers")));
    }

    /** Waits until `status` reports no problems, and mentions observe mode only if `adoption` is "observe". */
    async isHealthy(adoption: "observe" | "manage"): Promise<void> {
        await waitFor("a healthy status", 90, async () => {
            const { findings } = await statusOf(this.cluster);
            assert.deepEqual(
                findings.filter(({ severity }) => severity !== "note"),
                [],
            );
            assert.equal(
                findings.some(({ what }) => what.includes("adoption: observe")),
                adoption === "observe",
            );
            return true;
        });
    }

    async stop(): Promise<void> {
        if (process.env["E2E_KEEP"] !== "1") {
            await this.remove();
            await this.cluster.stop();
        }
    }

    /** "node id image" of each running container. */
    private async containers(): Promise<string[]> {
        const script = `awk 'NR == FNR { if ($3 == "RUNNING") runs[$1]; next } $1 in runs { print $1, $2 }' \\
            <(ctr --namespace k8s.io tasks list) <(ctr --namespace k8s.io containers list) | grep .`;
        const lists = adoptedNodes.map(async (node) =>
            lines(await this.cluster.onMachine(node, script)).map((line) => `${node} ${line}`),
        );
        return (await Promise.all(lists)).flat().sort();
    }

    private async remove(): Promise<void> {
        await startDocker();
        await Promise.all(this.names.map((name) => this.container("delete", name)));
        await this.network.stop();
        for (const folder of [this.folder, this.cluster.folder]) {
            rmSync(folder, { recursive: true, force: true });
        }
    }

    private container(
        action: "create" | "delete",
        name: string,
        hostKey = "none",
        authorizedKey = "none",
    ): Promise<void> {
        const { cluster } = this.network;
        return containerMachine(action, { name, cluster, address: this.addressOf(name), hostKey, authorizedKey });
    }

    private read(file: string): string {
        return readFileSync(join(this.folder, file), "utf8");
    }
}
