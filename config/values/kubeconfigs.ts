import { anyMap, type Json, mapOf, mapWith, optionalField, quoted, type Reader, textList, word } from "./readers";

/** An entry of the config key `kubeconfigs`. */
export interface NamedKubeconfig {
    /** The name of a ClusterRole. */
    readonly role: string;
    /** The namespaces in which the role applies. The first is the kubeconfig's default. @default the whole cluster */
    readonly namespaces?: readonly string[];
    /** The lifetime of the client certificate. @default 365 */
    readonly days: number;
}

const dnsLabel = /^[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?$/;
const dnsLabelRule = 'lower-case letters, digits and "-", with a letter or digit at both ends';
/** Limits a kubeconfig's name, because the certificate's CN, `kubeconfig:NAME:ID`, must fit in 64 characters. */
const longestName = 32;
const defaultDays = 365;
/** The maximum lifetime of a kubeconfig's certificate. It equals the lifetime of the CAs that this program creates. */
const mostDays = 3650;

export const kubeconfigs: Reader<Readonly<Record<string, NamedKubeconfig>>> = (value) => {
    const entries = mapOf(entry)(value);
    const invalid = Object.keys(entries).find((name) => !dnsLabel.test(name) || name.length > longestName);
    if (invalid !== undefined) {
        throw new Error(`${quoted(invalid)} is not a valid name; use up to ${longestName} ${dnsLabelRule}`);
    }
    return entries;
};

function entry(value: Json): NamedKubeconfig {
    const fields = mapWith("a kubeconfig has", ["role", "namespaces", "days"], value);
    const role = optionalField(fields, "role", roleName);
    if (role === undefined) {
        throw new Error("role is missing; name a ClusterRole, such as view, edit, admin or cluster-admin");
    }
    // Read from `value`, because `fields` drops nulls. A blank `namespaces:` in YAML would otherwise count as omitted,
    // and grant cluster-wide access.
    const namespaces = optionalField(anyMap(value), "namespaces", namespaceList);
    const days = optionalField(fields, "days", lifetime) ?? defaultDays;
    return { role, ...(namespaces === undefined ? {} : { namespaces }), days };
}

function roleName(value: Json): string {
    const role = word(value);
    if (!/^\w[\w.:-]*$/.test(role)) {
        throw new Error(`${quoted(role)} is not the name of a single ClusterRole, such as view, edit or admin`);
    }
    return role;
}

function namespaceList(value: Json): readonly string[] {
    const names = value === null || value === "" ? [] : textList(value);
    if (names.length === 0) {
        throw new Error("the list is empty; name a namespace, or remove the field to grant the role cluster-wide");
    }
    const invalid = names.find((name) => !dnsLabel.test(name));
    if (invalid !== undefined) {
        throw new Error(`${quoted(invalid)} is not a valid namespace; use up to 63 ${dnsLabelRule}`);
    }
    return [...new Set(names)];
}

function lifetime(value: Json): number {
    const days = word(value);
    if (!/^[1-9]\d*$/.test(days) || Number(days) > mostDays) {
        throw new Error(`${quoted(value)} is not a whole number from 1 to ${mostDays}`);
    }
    return Number(days);
}
