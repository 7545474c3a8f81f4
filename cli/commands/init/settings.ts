import { isCollection, isScalar, parseDocument } from "yaml";
import { stripProjectPrefix } from "../../../config/misread";
import { projectName } from "../../../config/projectName";
import { rawValue, secretKeys } from "../../../config/readKeys";

export interface InitOptions {
    readonly virtualAddress?: string;
    readonly endpoint?: string;
    readonly controlPlanes?: string;
    readonly inventory?: string;
    readonly aws?: string;
    readonly acceptHostKeys?: true;
    readonly sshConfig?: string;
    readonly set?: readonly string[];
}

/** Values of a stack file. Only the keys of other namespaces have a prefix. */
export type Settings = Readonly<Record<string, unknown>>;

/** A list or map of `--set`. It is written as typed, so that 0644 or `no` mean what they mean in a stack file. */
export class TypedYaml {
    constructor(
        readonly text: string,
        private readonly value: unknown,
    ) {}

    toJSON(): unknown {
        return this.value;
    }
}

/** The keys that follow from the other arguments. */
const derivedKeys = {
    aws: ["platform", "aws:region"],
    hosts: ["platform", "hosts", "hostsAgent", "hostsJumpHost", "hostsBastion", "workerNodes", "workerPools", "etcd"],
};

/** The configuration keys that the flags set. */
export function givenSettings(options: InitOptions): { given: Settings; problems: string[] } {
    const { virtualAddress, endpoint: controlPlaneEndpoint, controlPlanes: controlPlaneNodes } = options;
    const ofFlags = Object.entries({ virtualAddress, controlPlaneEndpoint, controlPlaneNodes }).flatMap(
        ([key, value]) => (value === undefined ? [] : [`${key}=${value}`]),
    );
    const given = new Map<string, unknown>();
    const problems: string[] = [];
    for (const assignment of [...ofFlags, ...(options.set ?? [])]) {
        const [, typed = "", text = ""] = /^([\w:-]+)=(.*)$/s.exec(assignment) ?? [];
        const key = stripProjectPrefix(typed, projectName) ?? typed;
        const value = parseValue(text);
        // No message quotes the value, which may be a secret.
        if (key === "") {
            problems.push(
                `--set: "${assignment.replace(/=.*/s, "=…")}" is not KEY=VALUE; for example ingress=traefik or 'kubelet={maxPods: 200}'`,
            );
        } else if (given.has(key)) {
            problems.push(`${key}: is given twice; remove one`);
        } else if (derivedKeys[options.aws === undefined ? "hosts" : "aws"].includes(key)) {
            problems.push(`${key}: follows from the other arguments; to change it, edit the stack file afterwards`);
        } else if (/^aws:(secretKey|token)$/.test(key) || secretKeys({ [key]: rawValue(value) }).length > 0) {
            problems.push(`${key}: is a secret; afterwards run npx pulumi-kubeadm pulumi config set --secret ${key}`);
        } else if (value === undefined) {
            problems.push(`${key}: the value is empty or not YAML; write a list as [a, b], and a map as {a: b}`);
        } else {
            given.set(key, value);
        }
    }
    return { given: Object.fromEntries(given), problems };
}

/** Text that YAML would change, such as 1.10, stays text. Undefined if the value cannot be read. */
function parseValue(text: string): unknown {
    const document = parseDocument(text);
    const { contents, errors } = document;
    if (text.trim() === "" || errors.length > 0) {
        return /^\s*([[{"']|$)/.test(text) ? undefined : text;
    }
    if (isScalar(contents)) {
        const { type, value } = contents;
        return type !== "PLAIN" || rawValue(value) === text ? value : text;
    }
    return isCollection(contents) ? new TypedYaml(text, document.toJS()) : text;
}
