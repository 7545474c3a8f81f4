import assert from "node:assert/strict";
import { join } from "node:path";
import { project as checkout } from "../../support/cluster";
import { run, waitFor } from "../../support/command";
import { containerSettings } from "../../support/hostSettings";
import { ownProject } from "../../support/ownProject";
import { visit } from "../../support/visitors";

const project = ownProject();
const settings = {
    ...containerSettings,
    metricsServer: "none",
    hardened: true,
    ingress: "traefik",
    gatewayApi: true,
    storage: "local-path",
    loadBalancerAddresses: ["172.31.229.200"],
    // On one node, the app's second replica stays pending.
    manifests: [{ name: "web", file: join(__dirname, "../../support/ordinaryApp.yaml"), wait: false }],
};

describe("the addons of a hardened component without workers", () => {
    before(async () => {
        await run(join(checkout, "offline", "build-addon.sh"), ["traefik", "gateway-api", "local-path", "metallb"]);
        await project.create("clusters.ts");
        await project.configure("machines", { shop: ["load-balancer", "control-plane-1"] });
        await project.configure("settings", settings);
    });

    after(project.remove);

    it("serve an app after the first update, whose preview knows no address yet", async () => {
        await project.pulumi("up", "--yes");

        for (const host of ["172.31.229.11", "172.31.229.200"]) {
            assert.equal(await waitFor(host, 120, () => visit(`http://${host}/`)), "hello");
        }
        await project.cli("kubectl", "rollout", "status", "deployment/store", "--timeout", "3m").succeeds();
    });

    it("are checked by status and named by the review", async () => {
        await project.cli("kubectl", "delete", "ingressclass", "traefik").succeeds();
        await project.configure("settings", { ...settings, manifests: [] });

        assert.match((await project.cli("status").finished).stdout, /IngressClass traefik is missing/);
        assert.match(await project.cli("review").succeeds(), /1\. the cluster: web is removed/);
    });
});
