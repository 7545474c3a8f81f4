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
    // Not in the canonical notation, like the example in kubeadm's guide.
    podSubnet: "10.244.0.0/16,FD00:10:244:0::/56",
    serviceSubnet: "10.96.0.0/12,fd00:10:96:0::/112",
    metricsServer: "none",
    hardened: true,
    ingress: "traefik",
    gatewayApi: true,
    storage: "local-path",
    loadBalancerAddresses: ["172.31.229.200"],
    // On one node, the app's second replica stays pending.
    manifests: [{ name: "web", file: join(__dirname, "../../support/ordinaryApp.yaml"), wait: false }],
};

describe("the addons of a hardened dual-stack component without workers", () => {
    before(async () => {
        await run(join(checkout, "offline", "build-addon.sh"), ["traefik", "gateway-api", "local-path", "metallb"]);
        await project.use("clusters.ts");
        await project.configure("machines", { shop: ["load-balancer", "control-plane-1"] });
        await project.pulumi("config", "set", "ipv6Network", "fd6b:229::");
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

    it("run in pods with both families, on a node with the given addresses", async () => {
        const path = "jsonpath={.items[0].status.hostIPs[*].ip} {.items[0].status.podIPs[*].ip}";
        const flags = ["--field-selector", "status.phase=Running", "--output", path];

        const addresses = await project.cli("kubectl", "get", "pods", ...flags).succeeds();

        assert.match(addresses, /^172\.31\.229\.12 fd6b:229::12 10\.244\.\S+ fd00:10:244:\S+$/);
    });

    it("are checked by `status` and listed in the review", async () => {
        await project.cli("kubectl", "delete", "ingressclass", "traefik").succeeds();
        await project.configure("settings", { ...settings, manifests: [] });

        assert.match((await project.cli("status").finished).stdout, /IngressClass traefik is missing/);
        assert.match(await project.cli("review").succeeds(), /1\. the cluster: web is removed/);
    });
});
