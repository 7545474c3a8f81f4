import { Document, isNode } from "yaml";
import { projectName } from "../../../config/projectName";
import { type Settings, TypedYaml } from "./settings";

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
    const entries = Object.entries(settings).flatMap(([name, value]) => [
        ...(Object.hasOwn(comments, name) ? [`# ${comments[name] ?? ""}`] : []),
        renderEntry(name.includes(":") ? name : `${projectName}:${name}`, value, name === "hosts" ? labels : {}),
    ]);
    return `# yaml-language-server: $schema=${schema}\nconfig:\n${indent(entries.join("\n"))}\n`;
}

function renderEntry(key: string, value: unknown, labels: Readonly<Record<string, string>>): string {
    if (value instanceof TypedYaml) {
        const text = value.text.replace(/^---\s*\n/m, "");
        return /^[[{].*$/.test(text) ? `${key}: ${text}` : `${key}:\n${indent(text)}`;
    }
    const document = new Document({}, { compat: "yaml-1.1" });
    document.set(key, document.createNode(value, { flow: Array.isArray(value) }));
    for (const [name, label] of Object.entries(labels)) {
        const address = document.getIn([key, name, "address"], true);
        if (isNode(address)) {
            address.comment = ` ${label}`;
        }
    }
    return document.toString({ lineWidth: 0, flowCollectionPadding: false }).replace(/\n$/, "");
}

function indent(text: string): string {
    return text.replaceAll(/^(?=.)/gm, "  ");
}
