import assert from "node:assert/strict";
import * as pulumi from "@pulumi/pulumi";
import { parseCluster } from "../../../cli/stack/parseCluster";
import { neverRestored } from "../../../components/changes/restores";
import { afterPartialUpdate, type ClusterAccess, clusterAccess } from "../../../components/cluster/access";
import { sshCommands } from "../../../components/cluster/clusterOutputs";
import { createPlatform } from "../../../components/platforms/platforms";
import { clusterOutputs } from "../../support/clusterOutputs";
import { machineAccess, outputsWithAccess } from "../../support/clusterStack";
import { configOf } from "../../support/configOf";
import { newData } from "../../support/firstUpdate";
import { mockPulumi, valueOf } from "../../support/mockPulumi";

async function localAccess(given: Record<string, unknown>, isWhole: boolean, last?: ClusterAccess) {
    await mockPulumi({ outputs: clusterOutputs });
    const config = configOf({ controlPlaneNodes: 1, workerNodes: 1, ...given });
    const platform = await createPlatform(config, { generations: {}, restore: neverRestored, hosts: {} }, newData());
    const kubeconfig = pulumi.output("current");
    const access = clusterAccess({ config, platform, kubeconfig, prefix: "", isWhole: pulumi.output(isWhole), last });
    return { platform, access };
}

describe("the `access` output", () => {
    const { facts, access: last } = outputsWithAccess();

    for (const given of [{}, { localSshPort: 2222 }]) {
        it(`is secret, and gives the CLI the same logins as the older outputs, with ${JSON.stringify(given)}`, async () => {
            const { platform, access } = await localAccess(given, true);
            const controlPlaneEndpoint = await valueOf(platform.endpoint.forNodes);
            const older = {
                kubeconfig: "current",
                loginKey: await valueOf(platform.loginKey),
                knownHosts: await valueOf(platform.knownHosts),
                sshCommands: await valueOf(sshCommands(platform)),
            };
            const [current, expected] = [{ access: await valueOf(access) }, older].map((outputs: object) =>
                parseCluster({ facts, controlPlaneEndpoint, ...outputs } as object),
            );

            assert.equal(await pulumi.isSecret(access), true);
            assert.deepEqual(current, expected);
            assert.equal(current?.machines.length, 3);
        });
    }

    it("is absent until an update has run all steps", async () => {
        assert.equal(await valueOf((await localAccess({}, false)).access), undefined);
    });

    it("keeps the set of machines after a partial update, and stays secret", async () => {
        const { access } = await localAccess({ workerNodes: 2 }, false, last);

        const value = await valueOf(access);
        assert.deepEqual(
            value?.machines.map(({ name }) => name),
            ["load-balancer", "control-plane-1", "worker-1"],
        );
        assert.equal(value.kubeconfig, "current");
        assert.equal(await pulumi.isSecret(access), true);
    });

    const unknown = pulumi.unknown as unknown as string;
    const table = [
        { title: "records a new address", worker: [{ host: "new" }], host: "new" },
        { title: "keeps a machine that is being removed", worker: [], host: "worker-1" },
        {
            title: "keeps a machine whose replacement was skipped",
            worker: [{ host: "new", hostKey: unknown }],
            host: "worker-1",
        },
        {
            title: "keeps a machine whose bastion may not exist",
            worker: [{ host: "new", bastion: "admin" }],
            host: "worker-1",
        },
    ];
    for (const { title, worker, host } of table) {
        it(`${title} in a partial update`, () => {
            const machines = worker.map((more) => machineAccess("worker-1", "worker", more));

            const after = afterPartialUpdate(last, { ...last, machines, kubeconfig: unknown });

            assert.deepEqual([after.machines[2]?.host, after.kubeconfig], [host, last.kubeconfig]);
        });
    }
});
