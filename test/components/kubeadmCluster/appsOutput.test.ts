import assert from "node:assert/strict";
import { describeApps } from "../../../components/kubeadmCluster/appsOutput";
import { configOf } from "../../support/configOf";

describe("describeApps", () => {
    const front = {
        address: "10.0.0.5",
        proxies: [],
        urls: { http: "http://127.0.0.1:8080", https: "https://127.0.0.1:8443" },
    };

    for (const [given, field, expected] of [
        [{ storage: "local-path" }, "storageClass", "local-path"],
        [{ gatewayApi: true }, "gatewayClass", undefined],
        [{ ingress: "traefik", gatewayApi: true }, "gatewayClass", "traefik"],
        [{ ingress: "traefik" }, "httpUrl", front.urls.http],
        [{ ingress: "traefik", traefik: { address: "example.com" } }, "httpUrl", "http://example.com"],
    ] as const) {
        it(`derives ${field} from ${JSON.stringify(given)}`, () => {
            assert.equal(describeApps(configOf(given), front)[field], expected);
        });
    }
});
