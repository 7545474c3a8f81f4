import { maskCredentials } from "../../base/names";
import type { Script } from "./script";

/** The HTTP proxy through which machines reach download sites, package repositories and registries. */
export interface HttpProxy {
    /** The proxy URL. It is treated as a secret if it contains credentials. */
    readonly url: string;
    /** Host names, addresses and networks that bypass the proxy (NO_PROXY). */
    readonly exceptions: readonly string[];
}

interface Step<Values> {
    readonly script: Script;
    readonly values: Values;
}

/** Routes a script's downloads through the HTTP proxy. Returns the script unchanged if there is no proxy. */
export function throughProxy<Values>(proxy: HttpProxy | undefined, { script, values }: Step<Values>): Step<Values> {
    return proxy === undefined
        ? { script, values }
        : {
              script: script.with("http-proxy.sh"),
              values: { ...values, PROXY_URL: proxy.url, PROXY_EXCEPTIONS: proxy.exceptions.join(",") },
          };
}

/** The proxy settings without credentials, safe to show in previews and to store unencrypted. */
export function describeProxy(proxy: HttpProxy | undefined): { httpProxy?: HttpProxy } {
    return proxy === undefined ? {} : { httpProxy: { ...proxy, url: maskCredentials(proxy.url) } };
}
