import { type ScriptFolder, scriptFolder } from "./scriptFolder";

/** The environment of a user with their own backend and internet access. */
export const theirs = {
    PULUMI_BACKEND_URL: "s3://states",
    PULUMI_CONFIG_PASSPHRASE: "x",
    PULUMI_KUBEADM_SOURCE: "online",
};

/** The stack configuration of a remote cluster, which needs no local preparation. */
export const config = `config:
  pulumi-kubeadm:platform: aws
  pulumi-kubeadm:awsZones: [eu-central-1a, eu-central-1b]
  pulumi-kubeadm:awsAllowedCidrs: [203.0.113.7/32]
`;

/** A checkout with stubs for the required tools. `pulumi` is the bash body of Pulumi's stub. */
export function equippedFolder(pulumi: string): ScriptFolder {
    const folder = scriptFolder();
    folder.stub("pulumi", pulumi);
    ["pulumi-language-nodejs", "kubectl"].forEach((command) => {
        folder.stub(command, "");
    });
    return folder;
}
