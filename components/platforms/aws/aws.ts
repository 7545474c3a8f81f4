import { bastion } from "../../../base/machinesInFront";
import type { PlatformDefinition } from "../platformDefinition";
import { cloudControllerImage } from "./cloudController";
import { ebsImages } from "./ebsPods";
import { ecrCredentialProvider } from "./ecr";
import { awsChanges, awsFacts } from "./facts";
import { awsRules } from "./rules";

/** The definition of platform `aws`, which runs the cluster on EC2 instances. */
export const aws: PlatformDefinition = {
    machinesInFront: ({ awsBastion }) => (awsBastion === undefined ? [bastion] : []),
    sizeKey: "awsMachines",
    surges: true,
    clears: false,
    autoscales: true,
    hasRolesOfAws: true,
    // The length of a suffix such as "-i3f9ab": "-i" plus the last five characters of the EC2 instance ID.
    nodeNameSuffix: 7,
    defaults: {},
    rules: awsRules,
    endpointHost: ({ clusterName }) => `api.${clusterName}.internal`,
    facts: awsFacts,
    changes: awsChanges,
    assignHosts: () => ({}),
    software: ({ awsArchitecture, awsAddons, kubernetesVersion }) => ({
        architecture: awsArchitecture,
        images: [
            ...(awsAddons.includes("cloud-controller") ? [cloudControllerImage(kubernetesVersion)] : []),
            ...(awsAddons.includes("ebs-csi") ? Object.values(ebsImages) : []),
        ],
        downloads: awsAddons.includes("ecr") ? ecrCredentialProvider.downloads : [],
    }),
    create: (...args) => {
        // The AWS SDK is large, so load it only when needed. `require` works because Pulumi runs the program as
        // CommonJS.
        // eslint-disable-next-line @typescript-eslint/no-require-imports
        const { createAwsPlatform } = require("./platform") as typeof import("./platform");
        return createAwsPlatform(...args);
    },
};
