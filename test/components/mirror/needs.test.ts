import assert from "node:assert/strict";
import { architecturesOf, neededFiles, neededImages } from "../../../components/mirror/needs";
import { copyArguments } from "../../../cli/commands/mirror/pushImage";
import { registryAt } from "../../../components/mirror/registry";
import { configOf } from "../../support/configOf";
import { mockCluster } from "../../support/mockCluster";

const onAws = configOf({
    platform: "aws",
    awsZones: ["eu-central-1a", "eu-central-1b"],
    awsAllowedCidrs: ["203.0.113.7/32"],
    awsAddons: ["cloud-controller", "ecr", "ebs-csi"],
    registryLogins: { "harbor.test": { username: "me", password: "word" } },
});

describe("the required mirror content", () => {
    it("includes every addon image", async () => {
        const manifests = (await (await mockCluster({})).resources()).map(({ inputs }) => String(inputs.manifest));
        const used = new Set(manifests.join("\n").match(/(?<=image: )\S+/g));

        const ofAddons = neededImages(configOf({})).slice(7);

        assert.deepEqual(new Set(ofAddons.map(({ name }) => name)), used);
    });

    it("excludes the images of disabled components", () => {
        const config = configOf({ cni: "none", kubeProxyMode: "none", metricsServer: "none", etcd: "external" });

        assert.deepEqual(
            neededImages(config).map(({ repository }) => repository),
            ["coredns/coredns", "pause", "kube-apiserver", "kube-controller-manager", "kube-scheduler"],
        );
    });

    it("includes the platform's files for its architecture", () => {
        assert.match(
            neededFiles(onAws, architecturesOf(onAws, [])).at(-1)?.path ?? "",
            /ecr-credential-provider-linux-arm64$/,
        );
    });

    it("uses the architectures of the mirror's files if the platform specifies none", () => {
        assert.deepEqual(architecturesOf(configOf({}), ["v1/arm64/kubeadm"]), ["arm64"]);
        assert.deepEqual(architecturesOf(configOf({}), []), ["amd64"]);
    });
});

describe("copying an image", () => {
    const image = neededImages(onAws).find(({ digest }) => digest !== undefined) ?? assert.fail();
    const { repository, tag, digest = "" } = image;
    const vendor = `--all --preserve-digests docker://registry.k8s.io/${repository}@${digest}`;

    for (const [url, options, expected] of [
        [
            "https://harbor.test/v2/k8s/",
            {},
            `--dest-authfile=/dev/fd/3 --dest-tls-verify=true ${vendor} docker://harbor.test/k8s`,
        ],
        [
            "https://harbor.test",
            { authfile: "/a" },
            `--dest-authfile=/a --dest-tls-verify=true ${vendor} docker://harbor.test`,
        ],
        ["http://harbor", { archive: "/m.tar" }, `--dest-tls-verify=false docker-archive:/m.tar docker://harbor:80`],
    ] as const) {
        it(`targets ${url} with ${JSON.stringify(options)}`, () => {
            assert.equal(
                copyArguments(image, registryAt(url, onAws), options).join(" "),
                `--retry-times=3 ${expected}/${repository}:${tag}`,
            );
        });
    }

    it("is refused if the mirror's URL path does not begin with /v2", () => {
        assert.throws(
            () => copyArguments(image, registryAt("https://a.test/api/v2", onAws), {}),
            /does not begin with \/v2/,
        );
    });
});
