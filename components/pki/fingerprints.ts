import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { throwAll } from "../../base/problems";
import type { GivenPki } from "../../config/values/pki";
import type { Rotation } from "../../config/values/rotation";
import { trustedVersions, versioned } from "./versions";

/**
 * The CA keys and other secrets that must not change, except in a key rotation. Maps the end of each secret's Pulumi
 * resource name to the resource output that is hashed to detect a change.
 */
export const permanentKeys = {
    "kubernetes-key": "publicKeyPem",
    "front-proxy-key": "publicKeyPem",
    "etcd-key": "publicKeyPem",
    "service-account-key": "publicKeyPem",
    "encryption-seed": "result",
} as const;

/** The names of the keys that a cluster needs in the given phase of a key rotation. */
export function trustedKeyNames(rotation: Rotation): string[] {
    return trustedVersions(rotation).flatMap((version) =>
        Object.keys(permanentKeys).map((key) => versioned(key, version)),
    );
}

/** The user-supplied private keys, by their names in `permanentKeys`. */
export function givenKeys(pki: GivenPki): Readonly<Record<string, string | undefined>> {
    return {
        "kubernetes-key": pki.ca?.keyPem,
        "front-proxy-key": pki.frontProxyCa?.keyPem,
        "etcd-key": pki.etcdCa?.keyPem,
        "service-account-key": pki.serviceAccountKey,
    };
}

/** Hashes of the CA keys and the other secrets in `permanentKeys`, by name. */
export type Fingerprints = Readonly<Record<string, string>>;

/** Identifies a key without revealing it. */
export function fingerprint(key: string): string {
    return createHash("sha256").update(key).digest("hex").slice(0, 16);
}

/** The error message shown when a secret in `permanentKeys`, such as a CA key, is missing or would be replaced. */
export function lostKeysProblem(names: readonly string[]): string {
    return (
        `the running cluster needs its original ${names.join(", ")}, but that key material is missing from the Pulumi state or would be replaced by this \`pulumi up\`; ` +
        "run without --replace, add Pulumi aliases if you moved or renamed the component, or import the last complete Pulumi state " +
        '(docs/tasks/protection.md, "Keys")'
    );
}

/**
 * Returns a key's fingerprint, and fails if it differs from `expected`. A key that is unknown during a preview counts
 * as different, because Pulumi is about to replace it.
 */
export function verifiedFingerprint(
    name: string,
    key: pulumi.Output<string>,
    expected: string | undefined,
): pulumi.Output<string> {
    const verified = resolveOutputs(key).then((value) => {
        const isExpected = expected === undefined || (typeof value === "string" && fingerprint(value) === expected);
        throwAll("this change", isExpected ? [] : [lostKeysProblem([name])]);
    });
    return pulumi.unsecret(pulumi.all([key, verified]).apply(([value]) => fingerprint(value)));
}
