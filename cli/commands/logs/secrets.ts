/* Finds the values of a stack's secrets, so that they can be removed from logs. */
import { parse } from "yaml";
import { isObject } from "../../../base/isObject";
import { secretKeys } from "../../../config/readKeys";
import type { ExportedResource } from "../../stack/cluster";
import { stepValues } from "../../stack/stepValues";

/** An entry of `pulumi config --json --show-secrets`. */
export interface ConfigEntry {
    readonly value?: string;
    readonly objectValue?: unknown;
    readonly secret?: boolean;
}

/** The names of fields and variables that hold a secret. */
const secretName =
    /^KEYS?$|^privateKey|(?:[pP]assword|PASSWORD|PASSPHRASE|[tT]oken|TOKEN|[a-z]Secret|SECRET|(?:[aA]ccess|api|login|admin|Snapshots)Key(?:Id)?|(?:ACCESS|API|LOGIN|BASTION)_KEY(?:_ID)?)$/;

/** Secrets inside files: private keys, keys of kubeconfigs and for encryption, registry logins and URLs with a password. */
const inFiles = [
    /(-----BEGIN [A-Z ]*PRIVATE KEY-----[^-]+-----END [A-Z ]*PRIVATE KEY-----)/g,
    /\b(?:client-key-data|secret)"?: *"?([\w+/=]{24,})/g,
    /\b(?:password|auth) = "(.+)"/g,
    /(:\/\/[^\s/:]*:[^\s/]+@)/g,
];

/**
 * The secrets in a stack's resources. Pulumi's own marks do not serve: they cover whole connections and scripts, with
 * the names and addresses that a report needs.
 */
export function secretsInState(resources: readonly ExportedResource[]): string[] {
    return resources.flatMap(({ type, inputs, outputs }) => {
        const { result } = (outputs ?? {}) as { readonly result?: unknown };
        const generated = type.endsWith(":RandomPassword") && typeof result === "string" ? [result] : [];
        // A bootstrap token is generated as one text, whose first six characters are its public ID.
        const tokens = generated.filter(({ length }) => length === 22).map((token) => token.slice(6));
        return [...generated, ...tokens, ...secretsIn({ inputs, outputs })];
    });
}

/** The secrets in a stack's configuration, including those that should have been encrypted. */
export function secretsInConfig(config: Readonly<Record<string, ConfigEntry>>): string[] {
    return Object.entries(config).flatMap(([key, { value = "", objectValue = structured(value), secret }]) => {
        const name = key.replace(/.*:/, "");
        const isSecret = secret === true || secretKeys({ [name]: value }).length > 0;
        return [...(isSecret ? textsIn(objectValue) : []), ...secretsIn(objectValue, name)];
    });
}

/** The secrets in any value, recognized by the names of their fields or by their form. */
export function secretsIn(value: unknown, name = ""): string[] {
    if (typeof value === "string") {
        return [
            ...(secretName.test(name) && value.length >= 6 ? [value] : []),
            ...inFiles.flatMap((pattern) => [...value.matchAll(pattern)].map(([, secret = ""]) => secret)),
            ...secretsIn(stepValues(value)),
        ];
    }
    if (Array.isArray(value)) {
        return value.flatMap((each) => secretsIn(each, name));
    }
    return isObject(value) ? Object.entries(value).flatMap(([key, each]) => secretsIn(each, key)) : [];
}

/** A map that was set with `pulumi config set --secret KEY < FILE` arrives as text. */
function structured(text: string): unknown {
    try {
        const parsed: unknown = parse(text, { schema: "failsafe", logLevel: "error" });
        return isObject(parsed) ? [text, parsed] : text;
    } catch {
        return text;
    }
}

function textsIn(value: unknown): string[] {
    if (typeof value === "string" || typeof value === "number") {
        // A secret may be a file, such as a list of static tokens, of which a log quotes one field.
        return [String(value), ...(String(value).match(/[\w+/=-]{16,}/g) ?? []).filter((word) => /\d/.test(word))];
    }
    if (typeof value !== "object" || value === null) {
        return [];
    }
    const { username, ...rest } = value as Record<string, unknown>;
    const login = typeof username === "string" ? [`${username}:${String(rest["password"])}`] : [];
    return [...login, ...Object.values(rest).flatMap(textsIn)];
}
