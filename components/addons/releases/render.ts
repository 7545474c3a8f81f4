import type { KubernetesObject } from "./objects";
import { type Override, ownerKey, type Release } from "./release";

/**
 * Prepares a release's objects to be applied: replaces `${NAME}` placeholders with secrets, sets the fields listed in
 * `overrides`, and adds an annotation that names the release as the owner.
 */
export function render(
    objects: readonly KubernetesObject[],
    overrides: readonly Override[],
    { name, secrets }: Pick<Release, "name" | "secrets">,
): KubernetesObject[] {
    return objects.map((object) => {
        const changes = [
            ...overrides.filter((each) => each.kind === object.kind && each.name === object.metadata.name),
            { path: ["metadata", "annotations", ownerKey], value: name },
        ];
        return changes.reduce<unknown>(
            (result, { path, value }) => withField(result, path, value),
            withSecrets(object, secrets),
        ) as KubernetesObject;
    });
}

function withField(target: unknown, [key, ...rest]: Override["path"], value: unknown): unknown {
    if (key === undefined) {
        return value;
    }
    const copy = Object.assign(typeof key === "number" ? [] : {}, target);
    return Object.assign(copy, { [key]: withField(Reflect.get(copy, key), rest, value) });
}

/**
 * Replaces each `${NAME}` with its secret. Only string values change, so a secret cannot alter the object's structure.
 */
function withSecrets(object: KubernetesObject, secrets: Release["secrets"]): KubernetesObject {
    const inserted = JSON.parse(JSON.stringify(object), (_, value: unknown) =>
        typeof value === "string"
            ? value.replaceAll(/\$\{([^{}]+)\}/g, (whole, name: string) =>
                  Object.hasOwn(secrets, name) ? String(secrets[name]) : whole,
              )
            : value,
    ) as KubernetesObject;
    // Keep the original name and namespace, because a secret in either would leak into the Pulumi state.
    const { name, namespace } = object.metadata;
    return { ...inserted, metadata: { ...inserted.metadata, name, namespace } };
}

/**
 * Refuses an `addonSecrets` value that no object references. A misspelled `${NAME}` would otherwise be applied as a
 * literal value.
 */
export function refuseUnusedSecrets(objects: readonly KubernetesObject[], secrets: Release["secrets"]): void {
    const unused = Object.keys(secrets).find((name) => !JSON.stringify(objects).includes(`\${${name}}`));
    if (unused !== undefined) {
        throw new Error(`the manifest never uses \${${unused}}; correct that name in addonSecrets, or remove it`);
    }
}

/** Redacts secrets from kubectl or Helm output, including their quoted and base64-encoded forms. */
export function redact(message: string, secrets: unknown): string {
    return leavesOf(secrets)
        .flatMap((secret) => [secret, JSON.stringify(secret).slice(1, -1), Buffer.from(secret).toString("base64")])
        .sort((one, other) => other.length - one.length)
        .reduce((text, form) => text.replaceAll(form, "[secret]"), message);
}

function leavesOf(value: unknown): string[] {
    if (typeof value === "object" && value !== null) {
        return Object.values(value).flatMap(leavesOf);
    }
    return (typeof value === "string" && value !== "") || typeof value === "number" ? [String(value)] : [];
}
