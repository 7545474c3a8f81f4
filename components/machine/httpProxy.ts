import { withoutLogin } from "../../base/names";
import type { Script } from "./script";

/** The way of machines to download sites, packages and registries. */
export interface HttpProxy {
    /** Secret if it has a login. */
    readonly url: string;
    /** Names, addresses and networks that are reached without it. */
    readonly exceptions: readonly string[];
}

interface Step<Values> {
    readonly script: Script;
    readonly values: Values;
}

/** A script whose downloads go through the proxy; without one, the script as it is. */
export function throughProxy<Values>(proxy: HttpProxy | undefined, { script, values }: Step<Values>): Step<Values> {
    return proxy === undefined
        ? { script, values }
        : {
              script: script.with("http-proxy.sh"),
              values: { ...values, PROXY_URL: proxy.url, PROXY_EXCEPTIONS: proxy.exceptions.join(",") },
          };
}

/** What previews and the plain state have of it. */
export function describeProxy(proxy: HttpProxy | undefined): { httpProxy?: HttpProxy } {
    return proxy === undefined ? {} : { httpProxy: { ...proxy, url: withoutLogin(proxy.url) } };
}
