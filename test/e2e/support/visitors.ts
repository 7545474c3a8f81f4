import { get as getHttp } from "node:http";
import { get as getHttps, type RequestOptions } from "node:https";
import { text } from "node:stream/consumers";
import { pause } from "./command";

/** The body of a page, over a new connection and without a retry. Throws unless the status is 200. */
export function visit(url: string, options: RequestOptions = {}): Promise<string> {
    return new Promise((resolve, reject) => {
        const get = url.startsWith("https:") ? getHttps : getHttp;
        get(url, { agent: false, signal: AbortSignal.timeout(5000), ...options }, (response) => {
            resolve(
                text(response).then((body) =>
                    response.statusCode === 200
                        ? body
                        : Promise.reject(new Error(`status ${response.statusCode ?? 0}`)),
                ),
            );
        }).on("error", reject);
    });
}

export interface Visits {
    readonly failures: readonly string[];
    readonly longestGapSeconds: number;
    readonly summary: string;
}

/** Requests a page ten times a second while `work` runs. */
export async function whileVisited(url: string, work: () => Promise<unknown>): Promise<Visits> {
    const began = Date.now();
    const now = (): number => (Date.now() - began) / 1000;
    const [answered, failed, requests] = [[0], [] as { at: number; error: string }[], [] as Promise<unknown>[]];
    const timer = setInterval(() => {
        const at = now();
        requests.push(
            visit(url).then(
                () => answered.push(now()),
                (error: unknown) => failed.push({ at, error: String(error) }),
            ),
        );
    }, 100);
    try {
        await pause(1000);
        await work();
    } finally {
        clearInterval(timer);
        answered.push(now());
        await Promise.all(requests);
    }
    const longestGapSeconds = Math.max(...answered.map((at, index) => at - (answered[index - 1] ?? 0)));
    const times = failed.map(({ at }) => at);
    const span = times.length === 0 ? "" : ` within ${(Math.max(...times) - Math.min(...times)).toFixed(1)} s`;
    const summary = `${failed.length} of ${requests.length} requests failed${span}; longest gap ${longestGapSeconds.toFixed(1)} s`;
    console.log(`      ${summary}`);
    return { failures: failed.map(({ at, error }) => `${at} s: ${error}`), longestGapSeconds, summary };
}
