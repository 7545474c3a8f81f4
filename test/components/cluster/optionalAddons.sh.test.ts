import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { userReleases } from "../../../components/addons/releases/userReleases";
import { clusterOutputs } from "../../support/clusterOutputs";
import { configOf } from "../../support/configOf";
import { mockCluster } from "../../support/mockCluster";
import { runCommand, stubComputer } from "../../support/stubComputer";

/** Lists the records of the installed releases, and saves the objects that kubectl is asked to delete. */
const ssh = String.raw`
text=$(base64 --decode | gunzip)
case $text in
  *"ARGUMENTS=('api-resources'"*) printf 'configmaps cm v1 true ConfigMap\ndeployments deploy apps/v1 true Deployment\n' ;;
  *"ARGUMENTS=('get' 'configmaps'"*) cat "$TMPDIR/records" ;;
  *"ARGUMENTS=('delete'"*) sed -n '/^INPUT=/p' <<<"$text" >>"$TMPDIR/deleted" ;;
esac`;

describe("the pruning of optional addons", () => {
    const computer = stubComputer();

    it("uninstalls what is no longer configured, and keeps built-in addons, manifests and the pod network", async () => {
        const installed = [
            { name: "cilium", chartNamespace: "kube-system" },
            { name: "local-path" },
            { name: "old" },
            { name: "app" },
        ];
        const items = installed.map((record) => ({ data: { record: JSON.stringify({ ...record, objects: [] }) } }));
        writeFileSync(computer.path("records"), JSON.stringify({ kind: "List", items }));
        computer.stub("ssh", ssh);
        const manifests = [{ name: "app", yaml: "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}" }];
        const config = configOf({ controlPlaneNodes: 1, workerNodes: 1, storage: "local-path", manifests });
        const errors: string[] = [];

        const args = { config: { ...config, cni: "cilium" as const }, userReleases: userReleases(config) };
        const engine = await mockCluster({}, args, async (resource) => {
            if (resource.name === "dev-addons-prune") {
                errors.push((await runCommand((resource.inputs as { create: string }).create)).stderr);
            }
            return clusterOutputs(resource);
        });
        await engine.resources();

        assert.deepEqual(errors, [""]);
        assert.deepEqual(
            computer
                .lines("deleted")
                .join()
                .match(/(?<=pulumi-kubeadm-addon-)[\w-]+/g),
            ["old"],
        );
    });
});
