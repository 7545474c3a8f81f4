import { parseAllDocuments } from "yaml";
import { isObject } from "../base/isObject";
import { documentType } from "../base/sharedDocuments";
import { apiServerOf } from "./apiServer";
import { endOfLife } from "./endOfLife";
import { known, type Resource, type Rule } from "./resource";

const anywhere = ["0.0.0.0/0", "::/0"];
const guardedPorts = [22, 6443];

/** Recommended practices, beyond what the program itself enforces. */
export const rules: readonly Rule[] = [
    {
        name: "host-keys",
        description: "Each SSH connection has a pinned host key, so that no other machine can impersonate the target.",
        enforcementLevel: "mandatory",
        problems: ({ type, props }) => {
            const connection = type.startsWith("command:remote:") ? known(props, "connection") : undefined;
            return isObject(connection)
                ? [
                      ...hostKeyProblem(connection, "connection"),
                      ...(isObject(known(connection, "proxy"))
                          ? hostKeyProblem(known(connection, "proxy"), "connection.proxy")
                          : []),
                  ]
                : [];
        },
    },
    {
        name: "open-to-the-world",
        description: "SSH and the API are open to known networks only.",
        enforcementLevel: "mandatory",
        problems: ({ type, props }) => {
            if (type !== "aws:vpc/securityGroupIngressRule:SecurityGroupIngressRule") {
                return [];
            }
            const sources = [known(props, "cidrIpv4"), known(props, "cidrIpv6")];
            const source = anywhere.find((cidr) => sources.includes(cidr));
            const open = guardedPorts.filter((port) => isOpen(props, port));
            const subject = open.length === 1 ? `port ${open.join()} is` : `ports ${open.join(" and ")} are`;
            return source === undefined || open.length === 0
                ? []
                : [`${subject} open to ${source}; set awsAllowedCidrs to your own networks`];
        },
    },
    {
        name: "one-zone",
        description: "Machines are in several availability zones, so that the cluster survives a zone outage.",
        enforcementLevel: "mandatory",
        problems: ({ type, props }) => {
            const zones = type === "kubeadm:platforms:AwsNetwork" ? known(props, "zones") : undefined;
            return Array.isArray(zones) && zones.length < 2
                ? [
                      `all machines are in ${zones.join("")}; set awsZones to two or three zones, and use 3 control planes`,
                  ]
                : [];
        },
    },
    {
        name: "secrets-in-etcd",
        description: "Secrets are encrypted in etcd, so that its disks and snapshots do not expose them.",
        enforcementLevel: "mandatory",
        checksApiServer: true,
        problems: (resource) =>
            lacksFlag(resource, "encryption-provider-config")
                ? [
                      "Secrets are stored unencrypted in etcd; set encryptionKeyVersion to 1. Alternatively, put an EncryptionConfiguration into controlPlaneFiles, " +
                          "and set encryption-provider-config in apiServerExtraArgs to its path",
                  ]
                : [],
    },
    {
        name: "audit-log",
        description: "The API server writes an audit log.",
        enforcementLevel: "mandatory",
        checksApiServer: true,
        problems: (resource) =>
            lacksFlag(resource, "audit-policy-file") ||
            lacksFlag(resource, "audit-log-path", "audit-webhook-config-file")
                ? [
                      "there is no audit log; set hardened: true. Alternatively, put an audit policy into controlPlaneFiles, and set audit-policy-file and " +
                          "audit-log-path in apiServerExtraArgs",
                  ]
                : [],
    },
    {
        name: "kubernetes-end-of-life",
        description: "The Kubernetes version still gets security fixes.",
        // Only advisory: a Kubernetes version that reaches end of life must not block urgent updates to the cluster.
        enforcementLevel: "advisory",
        checksApiServer: true,
        problems: (resource, { now, days }) => {
            const version = apiServerOf(resource)?.version ?? "";
            const end = endOfLife(version);
            const left = end === undefined ? Infinity : Math.ceil((end.getTime() - now.getTime()) / day);
            if (end === undefined || left > days) {
                return [];
            }
            const date = end.toISOString().slice(0, 10);
            return [
                `${version} ${left > 0 ? `reaches end of life on ${date}, in ${left} days` : `reached end of life on ${date}`}; ` +
                    "set kubernetesVersion to the next minor version",
            ];
        },
    },
    {
        name: "deletion-protection",
        description: "The cluster and its data are protected from accidental deletion.",
        // Only advisory: a mandatory rule would block the update that turns protection off before a planned destroy.
        enforcementLevel: "advisory",
        problems: ({ type, props }) =>
            type === "kubeadm:index:StateRecord" && known(props, "deletionProtection") === false
                ? ["this cluster is not protected from deletion; set deletionProtection to true"]
                : [],
    },
    {
        name: "image-versions",
        description: "Images are pinned to a version, so that all nodes run the same image, even after a pod restarts.",
        enforcementLevel: "mandatory",
        problems: (resource) =>
            resource.type === "kubeadm:index:Addon" || resource.type === documentType
                ? imagesIn([known(resource.props, "manifest"), known(resource.props, "patches")])
                      .filter((image) => !hasVersion(image))
                      .map(
                          (image) =>
                              `the image ${image} has no version; add a version tag, such as ${nameOf(image)}:1.2.3`,
                      )
                : [],
    },
];

const day = 24 * 60 * 60 * 1000;

function hostKeyProblem(connection: unknown, where: string): string[] {
    if (!isObject(connection)) {
        return [];
    }
    // Accept a hostKey that has no value yet in a preview, because it may be generated during `pulumi up`.
    return "hostKey" in connection && known(connection, "hostKey") !== ""
        ? []
        : [`${where} accepts any SSH host key; set its hostKey`];
}

function isOpen(props: Readonly<Record<string, unknown>>, port: number): boolean {
    const [protocol, from, to] = ["ipProtocol", "fromPort", "toPort"].map((key) => known(props, key));
    return protocol === "-1" || (typeof from === "number" && typeof to === "number" && from <= port && port <= to);
}

/** Whether the resource configures an API server and omits all of the named flags. */
function lacksFlag(resource: Resource, ...names: readonly string[]): boolean {
    return apiServerOf(resource)?.flags.some((flag) => names.includes(flag)) === false;
}

/** Collects the values of all `image` fields, including those inside YAML strings. */
function imagesIn(value: unknown): string[] {
    if (typeof value === "string") {
        return value.includes("image") ? documentsIn(value).flatMap(imagesIn) : [];
    }
    if (typeof value !== "object" || value === null) {
        return [];
    }
    return Object.entries(value).flatMap(([key, part]: [string, unknown]) =>
        key === "image" && typeof part === "string" ? [part] : imagesIn(part),
    );
}

/** Parses YAML documents. Drops plain strings, which would send `imagesIn` into endless recursion. */
function documentsIn(text: string): unknown[] {
    return parseAllDocuments(text)
        .map((document) => document.toJS() as unknown)
        .filter((value) => typeof value === "object");
}

/** Whether an image has a digest, or a tag other than `latest`. A registry's port is not a tag. */
function hasVersion(image: string): boolean {
    return image.includes("@sha256:") || (/:[^/:]+$/.test(image) && !image.endsWith(":latest"));
}

function nameOf(image: string): string {
    return image.replace(/:latest$/, "");
}
