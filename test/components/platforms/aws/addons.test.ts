import assert from "node:assert/strict";
import { parse, parseAllDocuments } from "yaml";
import { kubernetesMinors } from "../../../../base/kubernetes";
import { cloudControllerManifest, cloudControllerPolicy } from "../../../../components/platforms/aws/cloudController";
import { ecrCredentialProvider, ecrPolicy } from "../../../../components/platforms/aws/ecr";

interface Manifest {
    readonly kind: string;
    readonly metadata: { readonly name: string };
    readonly roleRef?: { readonly name: string };
    readonly subjects?: readonly { readonly name: string }[];
    readonly rules?: readonly { readonly resources: readonly string[]; readonly verbs: readonly string[] }[];
    readonly spec?: { readonly template: { readonly spec: PodSpec } };
}
interface PodSpec {
    readonly hostNetwork: boolean;
    readonly nodeSelector: Readonly<Record<string, string>>;
    readonly serviceAccountName: string;
    readonly tolerations: readonly unknown[];
    readonly containers: readonly { readonly image: string; readonly args: readonly string[] }[];
}
interface Policy {
    readonly Statement: readonly { readonly Action: string | readonly string[] }[];
}

const args = { clusterName: "prod", kubernetesVersion: "1.37.1" };
const all = parseAllDocuments(cloudControllerManifest(args)).map((each) => each.toJS() as Manifest);
const pod = all.find(({ kind }) => kind === "DaemonSet")?.spec?.template.spec;

describe("cloudControllerManifest", () => {
    it("contains a ServiceAccount, its RBAC rules, and a DaemonSet on the control planes", () => {
        assert.deepEqual(
            all.map(({ kind, metadata }) => `${kind} ${metadata.name}`),
            [
                "ServiceAccount cloud-controller-manager",
                "ClusterRole system:cloud-controller-manager",
                "ClusterRoleBinding system:cloud-controller-manager",
                "RoleBinding cloud-controller-manager:apiserver-authentication-reader",
                "DaemonSet aws-cloud-controller-manager",
            ],
        );
        assert.deepEqual(
            all.flatMap(({ subjects = [] }) => subjects.map(({ name }) => name)),
            ["cloud-controller-manager", "cloud-controller-manager"],
        );
        assert.equal(pod?.serviceAccountName, "cloud-controller-manager");
        assert.deepEqual(pod.nodeSelector, { "node-role.kubernetes.io/control-plane": "" });
    });

    it("uses the host network and tolerates all taints", () => {
        assert.equal(pod?.hostNetwork, true);
        assert.deepEqual(pod.tolerations, [{ operator: "Exists" }]);
    });

    Object.keys(kubernetesMinors).forEach((minor) => {
        it(`runs an image of the same or the previous minor on Kubernetes ${minor}, pinned by digest`, () => {
            const manifest = cloudControllerManifest({ ...args, kubernetesVersion: `${minor}.4` });

            const own = /\/cloud-controller-manager:v1\.(\d+)\.\d+@sha256:[0-9a-f]{64}\b/.exec(manifest)?.[1];
            assert.ok([0, 1].includes(Number(minor.slice(2)) - Number(own)), `the image is of 1.${String(own)}`);
        });
    });

    it("manages nodes, but not routes or load balancers", () => {
        const [container] = pod?.containers ?? [];
        assert.ok(container !== undefined);
        assert.ok(container.args.includes("--controllers=cloud-node-controller,cloud-node-lifecycle-controller"));
        assert.ok(container.args.includes("--cluster-name=prod"));
        assert.ok(container.args.includes("--configure-cloud-routes=false"));
    });

    it("may delete nodes, but not change Services or read Secrets, and has no wildcard rules", () => {
        const rules = all.find(({ kind }) => kind === "ClusterRole")?.rules ?? [];
        const verbsOf = (resource: string): readonly string[] =>
            rules.find(({ resources }) => resources.includes(resource))?.verbs ?? [];

        assert.ok(verbsOf("nodes").includes("delete"));
        assert.deepEqual(verbsOf("services"), ["list", "watch"]);
        assert.deepEqual(verbsOf("secrets"), []);
        assert.equal(JSON.stringify(rules).includes("*"), false);
    });
});

describe("the IAM policies of addons", () => {
    it("let control planes describe instances, but change nothing in AWS", () => {
        const actions = actionsOf(cloudControllerPolicy);

        assert.ok(actions.includes("ec2:DescribeInstances"));
        assert.deepEqual(
            actions.filter((action) => !action.startsWith("ec2:Describe")),
            [],
        );
    });

    it("let nodes pull images, but not push them", () => {
        assert.deepEqual(actionsOf(ecrPolicy), [
            "ecr:GetAuthorizationToken",
            "ecr:BatchCheckLayerAvailability",
            "ecr:BatchGetImage",
            "ecr:GetDownloadUrlForLayer",
        ]);
    });
});

describe("ecrCredentialProvider", () => {
    it("is named after its binary in the configuration, as the kubelet requires", () => {
        const config = parse(ecrCredentialProvider.config) as { providers: { name: string; apiVersion: string }[] };

        assert.deepEqual(
            config.providers.map(({ name, apiVersion }) => [name, apiVersion]),
            [[ecrCredentialProvider.name, "credentialprovider.kubelet.k8s.io/v1"]],
        );
    });

    for (const [host, isAsked] of [
        ["123456789012.dkr.ecr.eu-central-1.amazonaws.com", true],
        ["123456789012.dkr.ecr-fips.us-east-1.amazonaws.com", true],
        ["123456789012.dkr-ecr.eu-central-1.on.aws", true],
        ["123456789012.dkr-ecr-fips.us-east-1.on.aws", true],
        ["public.ecr.aws", false],
        ["registry.k8s.io", false],
    ] as const) {
        it(`is ${isAsked ? "asked" : "not asked"} for credentials for ${host}`, () => {
            const { providers } = parse(ecrCredentialProvider.config) as { providers: { matchImages: string[] }[] };
            const patterns = providers
                .flatMap(({ matchImages }) => matchImages)
                .map((glob) => new RegExp(`^${glob.replaceAll(".", "\\.").replaceAll("*", "[^.]*")}$`));

            assert.equal(
                patterns.some((pattern) => pattern.test(host)),
                isAsked,
            );
        });
    }

    it("has a download with a pinned checksum for both architectures", () => {
        assert.deepEqual(
            ecrCredentialProvider.downloads.map((line) => line.replace(/ [0-9a-f]{64} /, " pinned ").split(" ")),
            ["amd64", "arm64"].map((each) => {
                const path = `artifacts.k8s.io/binaries/cloud-provider-aws/v1.36.2/linux/${each}/ecr-credential-provider-linux-${each}`;
                return ["ecr-credential-provider", each, path, "pinned", `${path}.sha256`];
            }),
        );
    });
});

function actionsOf(policy: string): string[] {
    return (JSON.parse(policy) as Policy).Statement.flatMap(({ Action }) => Action);
}
