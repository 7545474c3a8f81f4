import assert from "node:assert/strict";
import { userReleases } from "../../../components/addons/releases/userReleases";
import { configOf } from "../../support/configOf";
import { mockCluster } from "../../support/mockCluster";
import type { MockPulumi } from "../../support/mockPulumi";
import { allSteps } from "../../support/steps";

describe("optional addons", () => {
    let engine: MockPulumi;

    before(async () => {
        engine = await clusterWith("hunter2");
    });

    for (const [addon, earlier] of [
        ["traefik", "addon-gateway-api-install"],
        ["app", "addon-local-path-install"],
        ["local-path", "dev-addons-prune"],
        ["local-path", "worker-rollout"],
    ] as const) {
        it(`install ${addon} after ${earlier}`, async () => {
            const { options } = await engine.resource(`addon-${addon}-install`);

            assert.ok(options.dependsOn.includes((await engine.resource(earlier)).urn));
        });
    }

    it("expose ingress on HAProxy ports 80 and 443, with a connection limit and the PROXY protocol", async () => {
        const { script = "" } =
            (await allSteps(engine)).find((step) => step.script.includes("listen ingress-http")) ?? {};

        assert.match(
            script,
            /bind \*:80\s+maxconn 2000.*send-proxy-v2.*worker-1 \S+:30070 check.*bind \*:443\s+maxconn 2000.*worker-1 \S+:30071 track/s,
        );
        assert.doesNotMatch(script, /control-plane-1 \S+:30070/);
    });

    it("keep secrets out of all inputs", async () => {
        assert.ok(!JSON.stringify(await engine.resources()).includes("hunter2"));
    });

    it("rerun only the entry whose secret changes", async () => {
        const changed = await clusterWith("another");
        const reruns = async (name: string): Promise<boolean> =>
            (await engine.resource(name)).inputs["stdin"] !== (await changed.resource(name)).inputs["stdin"];

        assert.deepEqual([await reruns("addon-app-install"), await reruns("addon-traefik-install")], [true, false]);
    });
});

async function clusterWith(TOKEN: string): Promise<MockPulumi> {
    const yaml = '{apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {a: "${TOKEN}", b: hunter2}}';
    const given = {
        ingress: "traefik",
        gatewayApi: true,
        storage: "local-path",
        manifests: [{ name: "app", yaml, after: "local-path" }],
        addonSecrets: { app: { TOKEN } },
    };
    const engine = await mockCluster(given, { userReleases: userReleases(configOf(given)) });
    await engine.resources();
    return engine;
}
