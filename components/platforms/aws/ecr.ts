import { yamlDocument } from "../../../base/yamlDocument";
import { policy } from "./policy";
import type { CredentialProvider } from "../platform";

/** The kubelet's way to a login of Amazon's registries; it needs nothing of the cluster's version. */
const version = "1.36.2";
const site = `artifacts.k8s.io/binaries/cloud-provider-aws/v${version}/linux`;
const name = "ecr-credential-provider";
/** As kubernetes/k8s.io lists them in artifacts/manifests/k8s-staging-provider-aws. */
const checksums = {
    amd64: "244b38319eaea0cf3f89412a5443f2e33ebd9e0b94acf91c3d00c1132c1b7322",
    arm64: "7be106e9dd1e9a6a3dcfef1756661be69ce3d09ae5970c0c3685c58c94c8d3aa",
};

/** What every node may ask the registries of its account, as a policy of its role. Images are read, never written. */
export const ecrPolicy = policy([
    { Effect: "Allow", Action: "ecr:GetAuthorizationToken", Resource: "*" },
    {
        Effect: "Allow",
        Action: ["ecr:BatchCheckLayerAvailability", "ecr:BatchGetImage", "ecr:GetDownloadUrlForLayer"],
        Resource: "arn:*:ecr:*:*:repository/*",
    },
]);

/** The kubelet's plugin that asks for a login with the role of the instance. */
export const ecrCredentialProvider: CredentialProvider = {
    name,
    downloads: Object.entries(checksums).map(([architecture, sha256]) => {
        const path = `${site}/${architecture}/${name}-linux-${architecture}`;
        return [name, architecture, path, sha256, `${path}.sha256`].join(" ");
    }),
    config: yamlDocument({
        apiVersion: "kubelet.config.k8s.io/v1",
        kind: "CredentialProviderConfig",
        providers: [
            {
                name,
                apiVersion: "credentialprovider.kubelet.k8s.io/v1",
                defaultCacheDuration: "12h",
                // A star stands for one label, so each suffix has a pattern of its own.
                matchImages: [
                    "*.dkr.ecr.*.amazonaws.com",
                    "*.dkr.ecr-fips.*.amazonaws.com",
                    "*.dkr.ecr.*.amazonaws.com.cn",
                    "*.dkr-ecr.*.on.aws",
                    "*.dkr-ecr-fips.*.on.aws",
                ],
            },
        ],
    }),
};
