import assert from "node:assert/strict";
import type { LocalCluster } from "./cluster";

/** The names of the keys that encrypt Secrets in etcd, plus "plain" if any Secret is unencrypted. */
export async function keysInEtcd(cluster: LocalCluster): Promise<string[]> {
    const script =
        "set -a; . /usr/local/lib/pulumi-kubeadm/etcd-snapshot.conf; etcdctl get --prefix /registry/secrets/ --write-out json";
    const { kvs = [] } = JSON.parse(await cluster.onMachine("control-plane-1", script)) as {
        kvs?: { value: string }[];
    };
    const keys = kvs.map(
        ({ value }) => /^k8s:enc:secretbox:v1:(\w+):/.exec(Buffer.from(value, "base64").toString())?.[1],
    );
    return [...new Set(keys.map((key) => key ?? "plain"))].sort();
}

/** Asserts the guarantees of `hardened`. Call it only once per cluster. */
export async function hardeningHolds(cluster: LocalCluster): Promise<void> {
    const pod = ["run", "tried", "--image", "none", "--dry-run=server"];
    await cluster.kubectl(["create", "secret", "generic", "audited", "--from-literal", "field-of-audited=text"]);

    assert.deepEqual(await keysInEtcd(cluster), ["key1"]);
    await cluster.kubectl(pod);
    await assert.rejects(cluster.kubectl([...pod, "--privileged"]), /violates PodSecurity "baseline/);
    const controlPlanes = (await cluster.machines()).filter((name) => name.startsWith("control-plane-"));
    const logs = await Promise.all(
        controlPlanes.map((machine) =>
            cluster.onMachine(machine, "sed --quiet /audited/p /var/log/kubernetes/audit/audit.log"),
        ),
    );
    assert.match(logs.join(""), /"verb":"create".*"resource":"secrets"/);
    assert.doesNotMatch(logs.join(""), /field-of-audited/);
    // This uses kubectl exec, for which the API server must verify the kubelet's certificate.
    assert.equal((await cluster.etcdMembers()).length, controlPlanes.length);
}
