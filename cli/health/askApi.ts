import { X509Certificate } from "node:crypto";
import { request } from "node:https";
import { text as readAll } from "node:stream/consumers";
import { parse } from "yaml";
import { addonPods, addonPodsPath, type PodList } from "./addonPod";
import { messageOf } from "../../config/values/readers";
import type { Result } from "./result";
import { type NodeList, nodeObjects } from "./nodeObject";
import type { ApiAnswer } from "./observation";

/** The server and credentials of a kubeconfig. */
export interface Access {
    readonly server: string;
    readonly ca: Buffer;
    readonly cert: Buffer;
    readonly key: Buffer;
}

/** The kubeconfig fields that are needed to connect to the API server. */
interface Kubeconfig {
    readonly clusters: readonly [
        { readonly cluster: { readonly server: string; readonly "certificate-authority-data": string } },
    ];
    readonly users: readonly [
        { readonly user: { readonly "client-certificate-data": string; readonly "client-key-data": string } },
    ];
}

const limitMilliseconds = 10_000;

/** Parses a kubeconfig that the program generated. */
export function accessOf(kubeconfig: string): Access {
    const { clusters, users } = parse(kubeconfig) as Kubeconfig;
    const [{ cluster }] = clusters;
    const [{ user }] = users;
    return {
        server: cluster.server,
        ca: Buffer.from(cluster["certificate-authority-data"], "base64"),
        cert: Buffer.from(user["client-certificate-data"], "base64"),
        key: Buffer.from(user["client-key-data"], "base64"),
    };
}

/** The expiry of the client certificate; undefined if it cannot be read. */
export function certificateExpiry({ cert }: Access): Date | undefined {
    try {
        return new Date(new X509Certificate(cert).validTo);
    } catch {
        return undefined;
    }
}

/** Lists the nodes and addon pods, through the load balancer. */
export async function askApi(access: Access): Promise<Result<ApiAnswer>> {
    try {
        const [nodes, pods] = await Promise.all([get(access, "/api/v1/nodes"), get(access, addonPodsPath)]);
        return {
            value: {
                nodes: nodeObjects(JSON.parse(nodes) as NodeList),
                addonPods: addonPods(JSON.parse(pods) as PodList),
            },
        };
    } catch (error) {
        return { problem: messageOf(error) };
    }
}

function get({ server, ...credentials }: Access, path: string): Promise<string> {
    return new Promise((resolve, reject) => {
        const call = request(new URL(path, server), { ...credentials, signal: AbortSignal.timeout(limitMilliseconds) });
        call.once("error", (error) => {
            const isTimeout = error.name === "AbortError" || error.name === "TimeoutError";
            reject(isTimeout ? new Error(`${server} did not respond within ${limitMilliseconds / 1000} s`) : error);
        });
        call.once("response", (response) => {
            readAll(response).then((text) => {
                if (response.statusCode === 200) {
                    resolve(text);
                } else {
                    reject(new Error(`${server} answered ${response.statusCode ?? 0}: ${text.slice(0, 200)}`));
                }
            }, reject);
        });
        call.end();
    });
}
