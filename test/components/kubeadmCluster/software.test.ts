import assert from "node:assert/strict";
import { imageRepositories, programNames, recommended } from "../../../base/overrides";
import { softwareEffects } from "../../../components/changes/softwareEffects";
import { neededFiles, neededImages } from "../../../components/mirror/needs";
import { withDefaults } from "../../../config/defaults";
import { configuredProgram } from "../../support/configuredProgram";
import { MockStack } from "../../support/mockStack";

const software = Object.fromEntries(
    [...programNames, ...Object.keys(imageRepositories)].map((name) => [name, "9.9.9"]),
);

describe("the software and the network of a local cluster", () => {
    let stack: MockStack;
    /** Runs an update, and returns a function that gives a resource's inputs as text. */
    const up = async (edit = {}): Promise<(name: string) => string> => {
        const resources = await stack.up(edit);
        return (name) => JSON.stringify(resources.find((each) => each.name === name)?.inputs ?? assert.fail(name));
    };

    beforeEach(() => {
        stack = new MockStack(configuredProgram, { clusterName: "dev", controlPlaneNodes: 1, workerNodes: 0 });
    });

    afterEach(() => {
        stack.remove();
    });

    it("are the recommended ones at first, and the baseline for a cluster of an earlier release", async () => {
        const first = await up();
        const { outputs } = stack.state;
        const facts = { ...(outputs["facts"] as object), schema: 5, software: undefined, localInternet: undefined };
        stack.state = { ...stack.state, outputs: { ...outputs, facts: JSON.parse(JSON.stringify(facts)) } };

        const kept = await up();

        assert.ok(first("control-plane-1-settle").includes(`containerd-${recommended.containerd}-linux`));
        assert.match(first("machines-network"), /INTERNET='true'/);
        assert.match(kept("control-plane-1-settle"), /containerd-2\.3\.7-linux.*imageTag: \W*3\.7\.0-0/);
        await stack.refuses({ localInternet: true }, /localInternet: cannot become true/);
    });

    it("follow the key software, also after it is removed", async () => {
        await up({ software: { ...software, etcd: "3.7.9" } });

        const inputs = await up({ software: undefined });

        assert.match(inputs("control-plane-1-settle"), /containerd-9\.9\.9.*etcd-v3\.7\.9.*imageTag: \W*3\.7\.9-0/);
        assert.match(inputs("control-plane-1-prepare"), /flannel:v9\.9\.9/);
        for (const step of ["control-plane-1-drain", "dev-upgrade-gate"]) {
            assert.match(inputs(step), /CONTAINERD_VERSION='9\.9\.9'/);
        }
        for (const step of ["flannel-apply", "network-policies-apply", "metrics-server-start"]) {
            assert.deepEqual(new Set(inputs(step).match(/:v\d+\.[\d.]+/g)), new Set([":v9.9.9"]), step);
        }
    });

    it("let nodes pull an image with a digest, and refuse one without internet access", async () => {
        const pinned = { software: { flannel: `0.29.0@sha256:${"a".repeat(64)}` } };
        await stack.refuses({ ...pinned, localInternet: false }, /flannel:0\.29\.0@.* cannot be preloaded/);

        const inputs = await up({ localInternet: undefined });

        assert.match(inputs("flannel-apply"), /flannel:v0\.29\.0@sha256:a/);
        assert.doesNotMatch(inputs("control-plane-1-prepare"), /flannel:v0/);
    });
});

describe("overrides of all software", () => {
    it("leave only Kubernetes' own files and images, and the manifests of addons", () => {
        const addons = { ingress: "traefik", storage: "local-path", loadBalancerAddresses: ["10.0.0.0/28"] } as const;
        const config = withDefaults("dev", {
            ...addons,
            platform: "aws",
            awsAddons: ["cloud-controller", "ebs-csi", "ecr"],
            software,
        });
        const files = neededFiles({ ...config, cni: "cilium" }, ["arm64"]).map(({ path }) => path);

        const left = [...files, ...neededImages(config).map(({ name }) => name)].filter(
            (name) => !name.includes("9.9.9"),
        );

        assert.deepEqual(
            left.filter((name) => !/^dl\.k8s|io\/(kube-|coredns|pause|cilium)|\.yaml$/.test(name)),
            [],
        );
    });

    it("drain nodes only for containerd, and nothing happens for the running version", () => {
        const before = { kubernetesVersion: "1.37.3" };
        const drains = softwareEffects(before, { ...before, software }).filter((effect) => effect.drains);

        assert.deepEqual(
            drains.map(({ key }) => key),
            ["software containerd 2.3.7 to 9.9.9"],
        );
        assert.deepEqual(softwareEffects(before, { ...before, software: { runc: "1.4.3", etcd: "3.7.0" } }), []);
    });
});
