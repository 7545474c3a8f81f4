import { createHash } from "node:crypto";
import { type FakeNode, fakeNode } from "./fakeNode";

export const release = "site/etcd-v3.7.3-linux-amd64.tar.gz";

/** The values of etcd-files.sh. */
export const etcdFiles = {
    PKI_NAMES: ["ca.crt", "server.crt", "server.key"],
    PKI_CONTENTS: ["the CA", "the certificate", "the key"],
    ETCD_UNIT: "the unit",
};

/** A machine with a mirror that has the release. */
export function etcdMachine(): FakeNode {
    const node = fakeNode();
    node.write(`/opt/mirror/${release}`, "release");
    node.write("/opt/mirror/SHA256SUMS", `${createHash("sha256").update("release").digest("hex")}  ${release}\n`);
    node.stub("curl", `cp '${node.path("/opt/mirror/SHA256SUMS")}' '${node.path("/run/pulumi-kubeadm.sums")}'`);
    node.stub("tar", 'mkdir "$5/etcd"; for name in etcd etcdctl etcdutl; do echo "3.7.3 $name" >"$5/etcd/$name"; done');
    node.stub("getent", "exit 2");
    ["useradd", "chown"].forEach((command) => {
        node.stub(command);
    });
    return node;
}

/** The values of download.sh for that mirror. */
export function etcdDownload(node: FakeNode): { MIRROR: string; MIRROR_STAYS: boolean; DOWNLOADS: string[] } {
    return {
        MIRROR: `file://${node.path("/opt/mirror")}`,
        MIRROR_STAYS: true,
        DOWNLOADS: [`etcd amd64 ${release} - -`],
    };
}
