import { parseAllDocuments } from "yaml";
import { endOf } from "./endOfLife";
import { known, type Resource, type Rule } from "./resource";

const everybody = ["0.0.0.0/0", "::/0"];
const guardedPorts = [22, 6443];

/** What a cluster should have beside what the program insists on. */
export const rules: readonly Rule[] = [
    {
        name: "host-keys",
        description: "Each SSH connection has a pinned host key, so that nobody else can take a machine's place.",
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
            const source = everybody.find((cidr) => sources.includes(cidr));
            const open = guardedPorts.filter((port) => isOpen(props, port));
            return source === undefined || open.length === 0
                ? []
                : [`port ${open.join(" and ")} is open to ${source}; give awsAllowedCidrs your own networks`];
        },
    },
    {
        name: "one-zone",
        description: "Machines are in several availability zones, so that the cluster outlives one.",
        enforcementLevel: "mandatory",
        problems: ({ type, props }) => {
            const zones = type === "kubeadm:platforms:AwsNetwork" ? known(props, "zones") : undefined;
            return Array.isArray(zones) && zones.length < 2
                ? [`all machines are in ${zones.join("")}; give awsZones two or three zones, and use 3 control planes`]
                : [];
        },
    },
    {
        name: "secrets-in-etcd",
        description: "Secrets are encrypted in etcd, so that its disks and snapshots do not show them.",
        enforcementLevel: "mandatory",
        problems: (resource) =>
            lacksFlag(resource, "encryption-provider-config")
                ? [
                      "the API server writes Secrets in plain; set encryptionKeyVersion to 1, or put an EncryptionConfiguration into controlPlaneFiles, " +
                          "and name it in apiServerExtraArgs as encryption-provider-config",
                  ]
                : [],
    },
    {
        name: "audit-log",
        description: "The API server keeps a log of who did what.",
        enforcementLevel: "mandatory",
        problems: (resource) =>
            lacksFlag(resource, "audit-policy-file") ||
            lacksFlag(resource, "audit-log-path", "audit-webhook-config-file")
                ? [
                      "there is no audit log; set hardened to true, or put a policy into controlPlaneFiles, and set audit-policy-file and " +
                          "audit-log-path in apiServerExtraArgs",
                  ]
                : [],
    },
    {
        name: "kubernetes-end-of-life",
        description: "Kubernetes gets security fixes.",
        // It comes true without an edit, and must not keep a cluster from being repaired.
        enforcementLevel: "advisory",
        problems: (resource, { now, days }) => {
            const version = clusterConfigurationOf(resource)?.["kubernetesVersion"];
            const end = typeof version === "string" ? endOf(version) : undefined;
            const left = end === undefined ? Infinity : Math.ceil((end.getTime() - now.getTime()) / day);
            if (end === undefined || left > days) {
                return [];
            }
            const date = end.toISOString().slice(0, 10);
            return [
                `${String(version)} ${left > 0 ? `gets its last fixes on ${date}, in ${left} days` : `has had no fixes since ${date}`}; ` +
                    "set kubernetesVersion to the next minor",
            ];
        },
    },
    {
        name: "image-versions",
        description: "Each image has a version, so that all nodes run the same and a restart changes nothing.",
        enforcementLevel: "mandatory",
        problems: ({ type, name, props }) =>
            type === "kubeadm:index:Addon" || name === "control-plane-1"
                ? imagesIn([known(props, "manifest"), known(props, "patches")])
                      .filter((image) => !hasVersion(image))
                      .map((image) => `the image ${image} has no version; write one, such as ${nameOf(image)}:1.2.3`)
                : [],
    },
];

const day = 24 * 60 * 60 * 1000;

function hostKeyProblem(connection: unknown, where: string): string[] {
    if (!isObject(connection)) {
        return [];
    }
    // A key that is made in this update is there, and not known yet.
    return "hostKey" in connection && known(connection, "hostKey") !== ""
        ? []
        : [`${where} takes any machine that answers; give its hostKey`];
}

function isOpen(props: Readonly<Record<string, unknown>>, port: number): boolean {
    const [protocol, from, to] = ["ipProtocol", "fromPort", "toPort"].map((key) => known(props, key));
    return protocol === "-1" || (typeof from === "number" && typeof to === "number" && from <= port && port <= to);
}

/** All control planes have the same, and there is always a first one. */
function clusterConfigurationOf({ type, name, props }: Resource): Readonly<Record<string, unknown>> | undefined {
    const isFirst = type === "kubeadm:index:Node" && name === "control-plane-1";
    const text = isFirst ? known(props, "clusterConfiguration") : undefined;
    const [document] = typeof text === "string" ? documentsIn(text) : [];
    return isObject(document) ? document : undefined;
}

/** Whether an API server is told none of these flags. */
function lacksFlag(resource: Resource, ...names: readonly string[]): boolean {
    const configuration = clusterConfigurationOf(resource);
    const server = configuration?.["apiServer"];
    const flags = isObject(server) && Array.isArray(server["extraArgs"]) ? server["extraArgs"] : [];
    return configuration !== undefined && !flags.some((flag) => isObject(flag) && names.includes(String(flag["name"])));
}

/** Values of all fields `image`, in texts with YAML too. */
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

function documentsIn(text: string): unknown[] {
    return parseAllDocuments(text).map((document) => document.toJS() as unknown);
}

/** A digest, or a tag that is not the one which moves. A port of the registry is no tag. */
function hasVersion(image: string): boolean {
    return image.includes("@sha256:") || (/:[^/:]+$/.test(image) && !image.endsWith(":latest"));
}

function nameOf(image: string): string {
    return image.replace(/:latest$/, "");
}

function isObject(value: unknown): value is Readonly<Record<string, unknown>> {
    return typeof value === "object" && value !== null && !Array.isArray(value);
}
