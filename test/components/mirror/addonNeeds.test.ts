import assert from "node:assert/strict";
import { addonSoftware, traefikImage } from "../../../base/addonSoftware";
import { neededFiles, neededImages } from "../../../components/mirror/needs";
import { configOf } from "../../support/configOf";

function needsOf(given: Record<string, unknown>): string[] {
    const config = configOf(given);
    return [...neededFiles(config, ["amd64"]).map(({ path }) => path), ...neededImages(config).map(({ name }) => name)];
}

describe("a mirror", () => {
    const { files, images } = addonSoftware["local-path"];
    const chart = { name: "a", url: "https://example.com/a.tgz", sha256: "a".repeat(64), images: ["nginx:1"] };
    for (const [given, more] of [
        [{ ingress: "none" }, []],
        [{ ingress: "traefik" }, [traefikImage]],
        [{ storage: "local-path" }, [files[0].path, ...images]],
        [
            { charts: [chart] },
            ["get.helm.sh/helm-v4.2.0-linux-amd64.tar.gz", "example.com/a.tgz", "docker.io/library/nginx:1"],
        ],
    ] as const) {
        it(`needs ${more.length} more files and images for ${Object.keys(given).join()}`, () => {
            const always = needsOf({});

            assert.deepEqual(
                needsOf(given).filter((each) => !always.includes(each)),
                more,
            );
        });
    }
});
