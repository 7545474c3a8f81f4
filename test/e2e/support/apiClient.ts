import { readFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { text as readAll } from "node:stream/consumers";
import { createSecureContext } from "node:tls";
import { accessOf } from "../../../cli/health/askApi";

const limitMilliseconds = 2000;
/** Left to negotiate, Node 20 and the API server pick P-384, which triples the CPU time of each handshake. */
const ecdhCurve = "X25519";

/** An API server client. By default each request opens a new connection. Requests time out after two seconds. */
export class ApiClient {
    readonly server: string;
    private readonly agent: Agent;

    /** With `keepAlive`, requests share connections, which takes a tenth of the CPU time. */
    constructor(
        private readonly kubeconfigFile: string,
        server?: string,
        keepAlive = false,
    ) {
        const { ca, cert, key, server: own } = accessOf(readFileSync(kubeconfigFile, "utf8"));
        this.server = server ?? own;
        this.agent = new Agent({
            secureContext: createSecureContext({ ca, cert, key, allowPartialTrustChain: true, ecdhCurve }),
            keepAlive,
            maxCachedSessions: 0,
        });
    }

    /** Returns a copy of this client that reuses its connection, as a controller does. */
    keptAlive(): ApiClient {
        return new ApiClient(this.kubeconfigFile, this.server, true);
    }

    get(path: string, server = this.server): Promise<string> {
        return this.call("GET", path, undefined, server);
    }

    /** Server-side apply of an object. */
    apply(path: string, object: unknown): Promise<string> {
        return this.call("PATCH", `${path}?fieldManager=e2e&force=true`, JSON.stringify(object));
    }

    private call(method: string, path: string, body?: string, server = this.server): Promise<string> {
        return new Promise((resolve, reject) => {
            const call = request(new URL(path, server), {
                agent: this.agent,
                method,
                headers: { "content-type": "application/apply-patch+yaml" },
                signal: AbortSignal.timeout(limitMilliseconds),
            });
            call.once("error", (error) => {
                const isLate = error.name === "AbortError";
                reject(isLate ? new Error(`no answer in ${limitMilliseconds / 1000} s`) : error);
            });
            call.once("response", (response) => {
                readAll(response).then((text) => {
                    if (response.statusCode !== undefined && response.statusCode < 300) {
                        resolve(text);
                    } else {
                        reject(new Error(`${response.statusCode ?? 0} ${messageIn(text)}`));
                    }
                }, reject);
            });
            call.end(body);
        });
    }
}

/** Returns the message of a Kubernetes Status response, or the start of any other response. */
function messageIn(text: string): string {
    return /"message":"([^"]*)"/.exec(text)?.[1] ?? text.slice(0, 300);
}
