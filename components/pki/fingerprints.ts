import { createHash } from "node:crypto";
import * as pulumi from "@pulumi/pulumi";
import { resolveOutputs } from "../../base/resolveOutputs";
import { throwAll } from "../../base/problems";
import type { GivenPki } from "../../config/values/pki";
import type { Rotation } from "../../config/values/rotation";
import { trustedVersions, versioned } from "./versions";

/**
 * The CA keys and other secrets that must not change, except in a key rotation.
 * Each entry maps a resource name suffix to the output property that is hashed to detect a change.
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

/** The private keys that the user supplied in the config key `pki`, indexed by resource name suffix. */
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
        `the running cluster needs its original ${names.join(", ")}, ` +
        "which this `pulumi up` would replace or cannot find in the Pulumi state; " +
        "if you passed --replace, omit it; if you moved or renamed the KubeadmCluster, add Pulumi aliases; " +
        'if a key is missing, import a backup of the state (docs/tasks/protection.md, "Keys")'
    );
}

/** Returns a key's fingerprint, and fails if it differs from `expected`. For a new key, `expected` is undefined. */
export function verifiedFingerprint(
    name: string,
    key: pulumi.Output<string>,
    expected: string | undefined,
): pulumi.Output<string> {
    const verified = resolveOutputs(key).then((value) => {
        // In a preview, a key that Pulumi is about to replace has an unknown value. That counts as a mismatch too.
        const isExpected = expected === undefined || (typeof value === "string" && fingerprint(value) === expected);
        throwAll("this change", isExpected ? [] : [lostKeysProblem([name])]);
    });
    return pulumi.unsecret(pulumi.all([key, verified]).apply(([value]) => fingerprint(value)));
}
