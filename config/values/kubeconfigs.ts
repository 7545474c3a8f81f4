import { objectOf } from "./objects";
import { anyMap, type Json, mapOf, quoted, readAll, readEach, type Reader, textList, withShape, word } from "./readers";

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

const fields = objectOf(
    "a kubeconfig has",
    { role: roleName, namespaces: namespaceList, days: lifetime },
    { role: "name a ClusterRole, such as view, edit, admin or cluster-admin" },
);

const entries = mapOf(
    withShape(fields.shape, (value): NamedKubeconfig => {
        // A blank `namespaces:` in YAML must not count as omitted, which would grant cluster-wide access.
        const given = anyMap(value);
        const {
            role,
            namespaces,
            days = defaultDays,
        } = fields(given["namespaces"] === null ? { ...given, namespaces: [] } : given);
        return { role, ...(namespaces === undefined ? {} : { namespaces }), days };
    }),
);

export const kubeconfigs: Reader<Readonly<Record<string, NamedKubeconfig>>> = withShape(entries.shape, (value) => {
    const names = Object.keys(anyMap(value));
    const [result] = readAll(
        () => entries(value),
        () => readEach(names, kubeconfigName),
    );
    return result;
});

function kubeconfigName(name: string): string {
    if (!dnsLabel.test(name) || name.length > longestName) {
        throw new Error(`${quoted(name)} is not a valid name; use up to ${longestName} ${dnsLabelRule}`);
    }
    return name;
}

function roleName(value: Json): string {
    const role = word(value);
    if (!/^\w[\w.:-]*$/.test(role)) {
        throw new Error(`${quoted(role)} is not the name of a single ClusterRole, such as view, edit or admin`);
    }
    return role;
}

function namespaceList(value: Json): readonly string[] {
    const names = value === "" ? [] : textList(value);
    if (names.length === 0) {
        throw new Error("the list is empty; name a namespace, or remove the field to grant the role cluster-wide");
    }
    return readEach([...new Set(names)], (name) => {
        if (!dnsLabel.test(name)) {
            throw new Error(`${quoted(name)} is not a valid namespace; use up to 63 ${dnsLabelRule}`);
        }
        return name;
    });
}

function lifetime(value: Json): number {
    const days = word(value);
    if (!/^[1-9]\d*$/.test(days) || Number(days) > mostDays) {
        throw new Error(`${quoted(value)} is not a whole number from 1 to ${mostDays}`);
    }
    return Number(days);
}
