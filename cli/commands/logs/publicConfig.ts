import { isObject } from "../../../base/isObject";
import { isKey, rawValue, secretKeys } from "../../../config/readKeys";
import { redacted } from "./redact";

/** Keys and fields for the user's own content, which may have a password anywhere. */
const freeForm = /^(secure|manifests|controlPlaneFiles|containerd|haproxy|traefik|.*(values|patches|envs|headers?))$/i;
const secretField = /(password|passphrase|token|secret|credentials?)$/i;

/** A stack's configuration for a bug report. Only known keys that are not secret keep their values. */
export function publicConfig(values: Readonly<Record<string, unknown>>): Record<string, unknown> {
    return Object.fromEntries(
        Object.entries(values).map(([key, value]) => {
            const isPublic =
                key === "aws:region" || (isKey(key) && secretKeys({ [key]: rawValue(value) }).length === 0);
            return [key, isPublic ? publicPart(value, key) : redacted];
        }),
    );
}

function publicPart(value: unknown, name: string): unknown {
    // A map may be given as text, whose fields could not be told apart.
    const isDocument = typeof value === "string" && /^\s*[[{]|: |\n./.test(value);
    if (freeForm.test(name) || secretField.test(name) || isDocument) {
        return redacted;
    }
    if (Array.isArray(value)) {
        return value.map((each) => publicPart(each, name));
    }
    return isObject(value)
        ? Object.fromEntries(Object.entries(value).map(([key, each]) => [key, publicPart(each, key)]))
        : value;
}
