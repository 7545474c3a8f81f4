import { X509Certificate } from "node:crypto";
import { request } from "node:https";
import { text as readAll } from "node:stream/consumers";
import { parse } from "yaml";
import { addonPods, addonPodsPath, type PodList } from "./addonPod";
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

/** Parses a kubeconfig that pulumi-kubeadm generated. `server`, if given, overrides the API server URL. */
export function accessOf(kubeconfig: string, server?: string): Access {
    const { clusters, users } = parse(kubeconfig) as Kubeconfig;
    const [{ cluster }] = clusters;
    const [{ user }] = users;
    return {
        server: server ?? cluster.server,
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
export async function askApi(access: Access): Promise<ApiAnswer> {
    const [nodes, pods] = await Promise.all([callApi(access, "/api/v1/nodes"), callApi(access, addonPodsPath)]);
    if (nodes === undefined || pods === undefined) {
        throw new Error(`${access.server} answered 404`);
    }
    return { nodes: nodeObjects(JSON.parse(nodes) as NodeList), addonPods: addonPods(JSON.parse(pods) as PodList) };
}

/** Reads an object and merge-patches it, retrying on a conflict. Does nothing if the object does not exist. */
export async function patchObject(
    access: Access,
    path: string,
    patchFor: (live: unknown) => object,
    attempts = 5,
): Promise<void> {
    const live = await callApi(access, path);
    if (live === undefined) {
        return;
    }
    try {
        await callApi(access, `${path}?fieldManager=pulumi-kubeadm-repair`, "PATCH", patchFor(JSON.parse(live)));
    } catch (error) {
        if (attempts === 1 || !String(error).includes(" answered 409")) {
            throw error;
        }
        await patchObject(access, path, patchFor, attempts - 1);
    }
}

/** Returns the body of the response, or undefined for 404. Throws for other failures. */
export function callApi(
    { server, ...credentials }: Access,
    path: string,
    method = "GET",
    patch?: object,
): Promise<string | undefined> {
    return new Promise((resolve, reject) => {
        const headers = patch === undefined ? {} : { "content-type": "application/merge-patch+json" };
        const signal = AbortSignal.timeout(limitMilliseconds);
        // Allow a partial trust chain: the cluster CA may be an intermediate CA whose root is not in the kubeconfig.
        const options = { ...credentials, allowPartialTrustChain: true, method, headers, signal };
        const call = request(new URL(path, server), options);
        call.once("error", (error) => {
            const isTimeout = error.name === "AbortError" || error.name === "TimeoutError";
            reject(isTimeout ? new Error(`${server} did not respond within ${limitMilliseconds / 1000} s`) : error);
        });
        call.once("response", (response) => {
            readAll(response).then((text) => {
                if (response.statusCode === 200) {
                    resolve(text);
                } else if (response.statusCode === 404) {
                    resolve(undefined);
                } else {
                    reject(new Error(`${server} answered ${response.statusCode ?? 0}: ${text.slice(0, 200)}`));
                }
            }, reject);
        });
        call.end(patch && JSON.stringify(patch));
    });
}
