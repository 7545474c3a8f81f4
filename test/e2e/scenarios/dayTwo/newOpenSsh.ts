import assert from "node:assert/strict";
import { existsSync, rmSync } from "node:fs";
import { join, relative } from "node:path";
import { lastRelease, programOf } from "../../../support/earlierRelease";
import { DebianSystem } from "../../../support/systems/debianSystem";
import { project } from "../../support/cluster";
import { Command, run } from "../../support/command";
import { isClear } from "../../support/hostSettings";
import { HostsCluster } from "../../support/hostsCluster";

const machines = ["load-balancer", "control-plane-1", "worker-1", "worker-2"];

// The last release cannot create a cluster with OpenSSH 10, so this computer must have an older one.
describe("a cluster of the last release behind a bastion, operated by an ordinary user with OpenSSH 10", function () {
    this.bail(true);
    const site = new HostsCluster("e2e-openssh", 220, machines);
    const { cluster } = site;
    const stackFile = `Pulumi.${cluster.stack}.yaml`;
    const isWiped = (machine: string): Promise<void> =>
        isClear({ on: (_, script) => cluster.onMachine(machine, script) }, 0);
    const npm = (...args: string[]): Command =>
        new Command(...system.commandLine("env", `PULUMI_STACK=${cluster.stack}`, "npm", "--silent", ...args));
    /** The UID of each pod, and how often each of its containers has restarted. */
    const pods = (): Promise<string> => {
        const path = '{range .items[*]}{.metadata.uid} {.status.containerStatuses[*].restartCount}{"\\n"}{end}';
        return npm("run", "kubectl", "--", "get", "pods", "-A", `--output=jsonpath=${path}`).succeeds();
    };
    let system: DebianSystem;
    let earlier = "";

    before(async function () {
        earlier = programOf(lastRelease, this);
        system = await DebianSystem.create("trixie");
        await site.start({
            controlPlaneNodes: 1,
            workerNodes: 2,
            hostsBastion: "load-balancer",
            sysctls: { "net.core.somaxconn": 8192 },
        });
        await cluster.upWith(earlier);
        const cache = "/home/tester/.cache/pulumi-kubeadm";
        await run(...system.commandLine("mkdir", "--parents", `${cache}/offline`));
        for (const path of ["mirror", "offline/toolchain"]) {
            await run(...system.commandLine("ln", "--symbolic", `/opt/cache/${path}`, `${cache}/${path}`));
        }
        await system.copy(cluster.folder, join("project", relative(project, cluster.folder)));
        await system.copy(join(project, stackFile), join("project", stackFile));
    });

    after(async () => {
        await site.stop();
        system.remove();
        rmSync(earlier, { recursive: true });
    });

    it("cannot be destroyed before an update, because its state has the old scripts", async () => {
        const { code, output } = await npm("stop", "--", "--yes").finished;

        assert.equal(code, 1, output);
        assert.match(output, /Bad file descriptor/);
    });

    it("is updated without replacing a pod or restarting a container", async () => {
        const before = await pods();

        await npm("start", "--", "--yes").succeeds();

        assert.match(before, /^\S+ \d+$/m);
        assert.equal(await pods(), before);
        await npm("run", "pulumi", "--", "preview", "--expect-no-changes").succeeds();
    });

    it("loses a worker, which is wiped", async () => {
        const hosts = Object.entries(cluster.configured()["hosts"] as object).filter(([name]) => name !== "worker-2");
        cluster.configure({ workerNodes: 1, hosts: Object.fromEntries(hosts) });
        await system.copy(join(project, stackFile), join("project", stackFile));

        await npm("start", "--", "--yes").succeeds();

        const nodes = await npm("run", "kubectl", "--", "get", "nodes", "--output=name").succeeds();
        assert.equal(nodes, "node/control-plane-1\nnode/worker-1\n");
        await isWiped("worker-2");
        await npm("run", "status").succeeds();
    });

    it("is destroyed, which wipes all machines", async () => {
        await npm("stop", "--", "--yes").succeeds();

        for (const machine of machines) {
            await isWiped(machine);
        }
        assert.equal(existsSync(join(system.home, ".kube")), false);
    });
});
