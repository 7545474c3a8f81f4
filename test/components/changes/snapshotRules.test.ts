import assert from "node:assert/strict";
import { X509Certificate } from "node:crypto";
import { snapshotRules } from "../../../components/changes/snapshotRules";
import { readSnapshotContent } from "../../../components/etcd/snapshotContent";
import { encryptionKeys } from "../../../components/pki/encryptionKeys";
import { fingerprint } from "../../../components/pki/fingerprints";
import { caCertificate } from "../../support/caCertificate";
import { configOf } from "../../support/configOf";
import { configMap, etcdDatabase, type Revision, sealedSecret } from "../../support/etcdDatabase";
import { snapshot, snapshotFile } from "../../support/snapshot";

const ca = fingerprint(new X509Certificate(caCertificate).publicKey.export({ type: "spki", format: "pem" }).toString());
const [first = "", second = ""] = encryptionKeys("seed", 2);
const [otherKey = ""] = encryptionKeys("another seed", 1);
const cluster = [
    configMap("kube-root-ca.crt", { "ca.crt": caCertificate }),
    configMap("kubeadm-config", { padding: "x".repeat(9000), ClusterConfiguration: "dns: {}\nclusterName: shop\n" }),
];
const record = (id: string, signer: string): Revision =>
    configMap("pulumi-kubeadm-state", { "stack-id": id, "service-account-key": signer });
const foreign = /another cluster, named shop.* set restoreFromCluster to shop$/;

interface Case {
    readonly more?: readonly Revision[];
    readonly ownCa?: string;
    readonly settings?: Readonly<Record<string, unknown>>;
    readonly refusal?: RegExp;
}

const cases: Readonly<Record<string, Case>> = {
    "a snapshot with the cluster's CA": {},
    "another CA": { ownCa: "other", refusal: foreign },
    "another cluster that is asked for by name": { ownCa: "other", settings: { restoreFromCluster: "shop" } },
    "another cluster than the one named": { ownCa: "other", settings: { restoreFromCluster: "lab" }, refusal: foreign },
    "a snapshot from before a rotation": { ownCa: "rotated", more: [record("own", "old")] },
    "a snapshot from before an adoption": { more: [record("lost", "signer")] },
    "another cluster with the same CA": { more: [record("other", "other")], refusal: foreign },
    "a cluster that was restored from this one": {
        more: [record("own", "signer"), record("other", "other")],
        refusal: foreign,
    },
    "Secrets with both keys": {
        more: [sealedSecret("a", 1, first), sealedSecret("b", 2, second)],
        settings: { encryptionKeyVersion: 2 },
    },
    "Secrets with a later key": { more: [sealedSecret("a", 2, second)], refusal: /set encryptionKeyVersion to 2/ },
    "Secrets with another key, even by name": {
        more: [sealedSecret("a", 1, otherKey)],
        settings: { encryptionKeyVersion: 1, restoreFromCluster: "shop" },
        refusal: /cannot decrypt/,
    },
    "a deleted Secret with another key": { more: [sealedSecret("a", 1, otherKey), ["/registry/secrets/default/a"]] },
};

describe("snapshotRules", () => {
    for (const [title, each] of Object.entries(cases)) {
        it(`${each.refusal === undefined ? "accepts" : "refuses"} ${title}`, () => {
            assert.match(problemsOf([...cluster, ...(each.more ?? [])], each), each.refusal ?? /^$/);
        });
    }

    it("refuses an etcd without Kubernetes", () => {
        assert.match(problemsOf([["/service/db/leader", Buffer.from("db-1")]], {}), /no data of a Kubernetes cluster/);
    });

    it("accepts encrypted ConfigMaps under another prefix", () => {
        assert.equal(problemsOf([["/k/configmaps/kube-system/kube-root-ca.crt", Buffer.from("k8s:enc:kms")]], {}), "");
    });
});

function problemsOf(revisions: readonly Revision[], { ownCa = ca, settings }: Case): string {
    const restoreFrom = snapshotFile(snapshot({ database: etcdDatabase(revisions) }));
    const keys = { "kubernetes-key": ownCa, "service-account-key": "signer" };
    return snapshotRules(readSnapshotContent(restoreFrom), {
        config: configOf({ restoreFrom, ...settings }),
        keyPlan: { sources: new Map() },
        state: { stackId: "own", keys, encryptionSeed: "seed" },
    }).join("\n");
}
