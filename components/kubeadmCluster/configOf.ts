import * as pulumi from "@pulumi/pulumi";
import { platforms } from "../platforms/platforms";
import { didYouMean } from "../../base/names";
import { throwAll } from "../../base/problems";
import type { ClusterFacts } from "../changes/clusterFacts";
import { pendingIdentity } from "../platforms/hosts/identity";
import { parseConfig } from "../../config";
import type { ClusterConfig } from "../../config/clusterConfig";
import { argumentKeys } from "../../config/keys";
import { withRunningDefaults } from "../../config/runningDefaults";
import { knownAddonArgs } from "./addonArgs";
import { isMap } from "./values";

type Args = Readonly<Record<string, unknown>>;

/**
 * Converts the component's arguments to a validated configuration. In a preview, unknown values are omitted if
 * optional, and replaced by placeholders if required. `before` describes the deployed cluster.
 */
export function configOf(name: string, args: Args, before?: ClusterFacts): ClusterConfig {
    const subject = `KubeadmCluster ${name}`;
    const given = Object.entries(args).filter(([, value]) => value !== undefined && value !== null);
    throwAll(
        subject,
        given.flatMap(([key]) =>
            argumentKeys.includes(key)
                ? []
                : [
                      `unknown argument ${key}; ${didYouMean(key, argumentKeys, "see docs/own-program.md for the arguments")}`,
                  ],
        ),
    );
    const hosts = withPlaceholders(args["hosts"], before);
    const known = { ...Object.fromEntries(given), hosts, ...nodeCounts(args, Object.keys(hosts)) };
    const texts = Object.entries({
        platform: "hosts",
        clusterName: name,
        ...known,
        ...knownAddonArgs(subject, args),
        ...(pulumi.containsUnknowns(args["nodes"]) ? { nodes: knownNodeSettings(args["nodes"], hosts, before) } : {}),
        ...(isMap(args["kubeletExtraArgs"]) ? { kubeletExtraArgs: knownFields(args["kubeletExtraArgs"]) } : {}),
        ...(pulumi.isUnknown(args["hostsKey"]) ? { hostsKey: placeholderKey } : {}),
        ...(pulumi.containsUnknowns(args["etcdSnapshotsLogin"]) ? { etcdSnapshotsLogin: placeholderLogin } : {}),
        ...(pulumi.isUnknown(args["imageRepository"]) ? { imageRepository: before?.imageRepository ?? "" } : {}),
        ...(pulumi.isUnknown(args["controlPlaneEndpoint"])
            ? { controlPlaneEndpoint: before?.controlPlaneEndpoint ?? "known-by-the-update.invalid" }
            : {}),
    }).filter(([, value]) => !pulumi.containsUnknowns(value));
    return parseConfig(
        platforms,
        name,
        withRunningDefaults(
            Object.fromEntries(
                texts.map(([key, value]) => [key, typeof value === "string" ? value : JSON.stringify(value)]),
            ),
            before,
        ),
        [],
        { file: "", project: "" },
        subject,
    );
}

// Dummy credentials that let a preview validate the configuration while the real values are unknown until `pulumi up`.
const placeholderLogin = { accessKeyId: "known by the update", secretAccessKey: "known by the update" };
const placeholderKey = "-----BEGIN PRIVATE KEY-----\nknown by the update\n-----END PRIVATE KEY-----\n";

/**
 * Replaces unknown host fields with placeholders, so that `hosts` can be validated in a preview. An existing host keeps
 * its previous address as the placeholder.
 */
function withPlaceholders(hosts: unknown, before: ClusterFacts | undefined): Args {
    return Object.fromEntries(
        Object.entries(isMap(hosts) ? hosts : {}).map(([name, host], index) => {
            if (!pulumi.containsUnknowns(host)) {
                return [name, host];
            }
            const fields = Object.entries(isMap(host) ? host : {}).filter(
                ([, value]) => !pulumi.containsUnknowns(value),
            );
            const [address = `0.0.0.${index + 1}`] = before?.machines?.[name]?.split(" ") ?? [];
            const hostKey = `ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAI${`knownByTheUpdate${index}`.padStart(43, "+")}`;
            // The field `identity` changes when a server is rebuilt, so an unknown value means a new or rebuilt server.
            // If the user did not set `identity`, judge by the address and SSH host key.
            const isPending =
                !isMap(host) || pulumi.containsUnknowns(host["identity"] ?? [host["address"], host["hostKey"]]);
            const identity = isPending ? { identity: pendingIdentity } : {};
            const ipv6 =
                !isMap(host) || pulumi.isUnknown(host["ipv6Address"])
                    ? { ipv6Address: before?.ipv6Addresses?.[name] ?? `100::${index + 1}` }
                    : {};
            return [name, { address, ...ipv6, hostKey, ...Object.fromEntries(fields), ...identity }];
        }),
    );
}

/**
 * Returns the `nodes` argument without the values that are unknown during a preview, such as a new server's provider
 * ID. An unknown node name is assumed to be unchanged.
 */
function knownNodeSettings(nodes: unknown, hosts: Args, before: ClusterFacts | undefined): Args {
    const names = before?.customNames ?? {};
    const entries = isMap(nodes)
        ? Object.entries(nodes)
        : Object.keys(names)
              .filter((machine) => machine in hosts)
              .map((machine) => [machine, nodes] as const);
    return Object.fromEntries(
        entries.map(([machine, settings]) => {
            const isPending = pulumi.isUnknown(isMap(settings) ? settings["name"] : settings);
            return [
                machine,
                { ...(isMap(settings) ? knownFields(settings) : {}), ...(isPending ? { name: names[machine] } : {}) },
            ];
        }),
    );
}

function knownFields(map: Args): Args {
    const fields = Object.entries(map).map(([key, value]) => [key, isMap(value) ? knownFields(value) : value] as const);
    return Object.fromEntries(fields.filter(([, value]) => !pulumi.containsUnknowns(value)));
}

/**
 * Derives the node count settings from the machine names. A pool's count is its highest machine number, and gaps go in
 * `withoutNodes`. For example, worker-1 and worker-3 give `workerNodes: 3` and `withoutNodes: ["worker-2"]`.
 */
function nodeCounts(args: Args, machines: readonly string[]): Args {
    const pools = isMap(args["workerPools"]) ? args["workerPools"] : {};
    const last = (pool: string) => Math.max(0, ...numbers(pool, machines));
    const missing = ["worker", ...Object.keys(pools)].flatMap((pool) =>
        Array.from({ length: last(pool) }, (_, index) => index + 1)
            .filter((number) => !numbers(pool, machines).includes(number))
            .map((number) => `${pool}-${number}`),
    );
    return {
        controlPlaneNodes: last("control-plane"),
        workerNodes: last("worker"),
        ...(last("etcd") === 0 ? {} : { etcd: "external", etcdNodes: last("etcd") }),
        withoutNodes: missing,
        workerPools: Object.fromEntries(
            Object.entries(pools).map(([pool, settings]) => [
                pool,
                isMap(settings) ? { count: last(pool), ...settings } : settings,
            ]),
        ),
    };
}

function numbers(pool: string, machines: readonly string[]): number[] {
    return machines.flatMap((name) => {
        const number = name.startsWith(`${pool}-`) ? name.slice(pool.length + 1) : "";
        return /^[1-9]\d{0,4}$/.test(number) ? [Number(number)] : [];
    });
}
