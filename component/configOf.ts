import * as pulumi from "@pulumi/pulumi";
import { didYouMean } from "../base/names";
import { throwAll } from "../base/problems";
import type { ClusterFacts } from "../changes/clusterFacts";
import { parseConfig } from "../config";
import type { ClusterConfig } from "../config/clusterConfig";
import { argumentKeys } from "../config/keys";
import { isMap } from "./values";

type Args = Readonly<Record<string, unknown>>;

/**
 * The configuration that arguments stand for, checked as that of a stack. What only the update knows is left out, and machines
 * have stand-ins for it, by which rules see that they are different ones; `before` is the cluster as it was last completed.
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
                      `unknown argument ${key}; ${didYouMean(key, argumentKeys, "docs/own-program.md says which there are")}`,
                  ],
        ),
    );
    const hosts = withStandIns(args["hosts"], before);
    const known = { ...Object.fromEntries(given), hosts, ...numbersOf(args, Object.keys(hosts)) };
    const texts = Object.entries({
        platform: "hosts",
        clusterName: name,
        ...known,
        ...(pulumi.isUnknown(args["hostsKey"]) ? { hostsKey: standInKey } : {}),
        ...(pulumi.containsUnknowns(args["etcdSnapshotsLogin"]) ? { etcdSnapshotsLogin: standInLogin } : {}),
        ...(pulumi.isUnknown(args["controlPlaneEndpoint"])
            ? { controlPlaneEndpoint: before?.controlPlaneEndpoint ?? "known-by-the-update.invalid" }
            : {}),
    }).filter(([, value]) => !pulumi.containsUnknowns(value));
    return parseConfig(
        name,
        Object.fromEntries(
            texts.map(([key, value]) => [key, typeof value === "string" ? value : JSON.stringify(value)]),
        ),
        [],
        { file: "", project: "" },
        subject,
    );
}

const standInLogin = { accessKeyId: "known by the update", secretAccessKey: "known by the update" };
const standInKey = "-----BEGIN PRIVATE KEY-----\nknown by the update\n-----END PRIVATE KEY-----\n";

/** Machines whose address or host key is not known yet are new ones; their address is the one from before, or none that exists. */
function withStandIns(hosts: unknown, before: ClusterFacts | undefined): Args {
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
            return [name, { address, hostKey, ...Object.fromEntries(fields) }];
        }),
    );
}

/** How many nodes there are, from the names of the machines; a worker's number that is missing is one that is taken out. */
function numbersOf(args: Args, machines: readonly string[]): Args {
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
