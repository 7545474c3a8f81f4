import { Document, isNode, Pair, Scalar, YAMLMap } from "yaml";
import { projectName } from "../../../config/projectName";
import type { Settings } from "./settings";

const comments: Readonly<Record<string, string>> = {
    controlPlaneTaints: "With no taint, the control planes run your pods too.",
    virtualAddress: "The API server's address, which moves between the control planes.",
    controlPlaneEndpoint: "Where the nodes and kubectl reach the API server. It cannot be changed later.",
    hostsAgent: "Logs in with your own SSH key, which the stack does not store.",
    hostsJumpHost: "Only forwards the SSH connections.",
    hosts: "The machines reach each other at `address`. SSH connects to `host`, if there is one.",
    allowCgroupV1: "cgroup v1 is deprecated. Remove this key when all machines boot with cgroup v2.",
    podSubnet: "Must not overlap your networks. It cannot be changed later.",
    serviceSubnet: "Must not overlap your networks. It cannot be changed later.",
    awsZones: "Your account must have these zones. They cannot be changed later.",
    awsAllowedCidrs: "The networks from which you connect.",
};

/** The text of a stack file. `schema` is the JSON schema's path, and `labels` are comments on the entries of `hosts`. */
export function renderStackFile(
    settings: Settings,
    schema = "",
    labels: Readonly<Record<string, string>> = {},
): string {
    const config = new YAMLMap();
    const document = new Document({ config }, { compat: "yaml-1.1" });
    for (const [name, value] of Object.entries(settings)) {
        const key = new Scalar(name.includes(":") ? name : `${projectName}:${name}`);
        key.commentBefore = Object.hasOwn(comments, name) ? ` ${comments[name] ?? ""}` : null;
        config.add(new Pair(key, isNode(value) ? value : document.createNode(value, { flow: Array.isArray(value) })));
    }
    for (const [name, label] of Object.entries(labels)) {
        const address = config.getIn([`${projectName}:hosts`, name, "address"], true);
        if (isNode(address)) {
            address.comment = ` ${label}`;
        }
    }
    const text = document.toString({ lineWidth: 0, flowCollectionPadding: false });
    return `# yaml-language-server: $schema=${schema}\n${text}`;
}
