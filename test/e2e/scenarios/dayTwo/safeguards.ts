import assert from "node:assert/strict";
import { join } from "node:path";
import { defaultKubernetes } from "../../../../base/kubernetes";
import { project, type Settings } from "../../support/cluster";
import { Command } from "../../support/command";
import { HostsCluster } from "../../support/hostsCluster";
import { safeguardsHold } from "../../support/safeguards";

describe("the safeguards of a protected cluster with encrypted Secrets", () => {
    const site = new HostsCluster("e2e-guard", 216, ["load-balancer", "control-plane-1", "worker-1"]);
    const { cluster } = site;
    let usual: Settings;

    before(async () => {
        const guarded = { deletionProtection: true, encryptionKeyVersion: 1, kubernetesVersion: defaultKubernetes };
        await site.start({ controlPlaneNodes: 1, workerNodes: 1, ...guarded });
        await cluster.isStarted();
        usual = cluster.configured();
    });

    after(() => site.stop());

    it("asks at a terminal before --replace resets a machine", async () => {
        const args = [
            "--quiet",
            "--return",
            "--command",
            "npm start -- --replace '**::machines-worker-1'",
            "/dev/null",
        ];
        const options = { folder: project, environment: cluster.environment(), input: "no\n" };

        const { output } = await new Command("script", args, options).finished;

        assert.match(output, /worker-1: .*the machine is reset[^]*data lost[^]*Type yes[^]*not confirmed/);
    });

    safeguardsHold({
        name: cluster.stack,
        folder: project,
        environment: () => cluster.backendEnvironment(),
        configure: async (edit) => {
            cluster.overwrite({ ...usual, ...edit });
            // This copies the configuration to the stack's folder.
            await cluster.cli(["pulumi", "config"]).succeeds();
            return join(cluster.folder, `Pulumi.${cluster.stack}.yaml`);
        },
        cli: (...args) => cluster.cli(args),
    });
});
