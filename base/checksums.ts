/**
 * SHA-256 checksums of official release files, by download host and path. A file that is not listed here is verified
 * against its publisher's checksum file.
 */
export const pinnedChecksums: Readonly<Record<string, string>> = {
    "dl.k8s.io/release/v1.35.8/bin/linux/amd64/kubeadm":
        "1bbc64a2be5b300880ae9330c6bba592ec2a2b8ecb79c527b0c7cc0f44070e5e",
    "dl.k8s.io/release/v1.35.8/bin/linux/arm64/kubeadm":
        "8956730f3ae46ebdb95e95845542f71d844f74affd69c14634a58d1fe3510d86",
    "dl.k8s.io/release/v1.35.8/bin/linux/amd64/kubelet":
        "6971b9f95e54dbed67a2271abe6e78f8cc2894494649f3cf39e4b25a82dca923",
    "dl.k8s.io/release/v1.35.8/bin/linux/arm64/kubelet":
        "7744f84c49df6dff7d0a0471f9acef31568c02459659de83aa279cf3a04b1714",
    "dl.k8s.io/release/v1.35.8/bin/linux/amd64/kubectl":
        "874d5e72dbb819f43cff16bcd1e4f8bac5b7f2361fe1e55049b0a6c676fb0cbf",
    "dl.k8s.io/release/v1.35.8/bin/linux/arm64/kubectl":
        "cc749967b62f4422260bc9c0aa7a7c55f45175ae38cb8d95767b5d2b7e04c1fd",
    "dl.k8s.io/release/v1.36.4/bin/linux/amd64/kubeadm":
        "10d054585907f2c8bb823c84f6a66b3bd2a474c3d795475f04e9a44f78650fe6",
    "dl.k8s.io/release/v1.36.4/bin/linux/arm64/kubeadm":
        "6a849c07d3e1c708f5c40f1ac8be03a56124204dfc7e1931e4113634019c0dad",
    "dl.k8s.io/release/v1.36.4/bin/linux/amd64/kubelet":
        "cf2562db46c48ab84cc3791540778ee7fb1a0a008529adbb434723dd02ed8b4b",
    "dl.k8s.io/release/v1.36.4/bin/linux/arm64/kubelet":
        "fd53ea3fcbd077844f50a3c67e9b52f62972a563674956bab0c0f4fb7ea37d50",
    "dl.k8s.io/release/v1.36.4/bin/linux/amd64/kubectl":
        "8b8f088da2dab964f853b38464033b1be15ede2839eca751482357c45abdd05a",
    "dl.k8s.io/release/v1.36.4/bin/linux/arm64/kubectl":
        "0ecf44450ee6063bf19dd166a103ee6df4a9034455c2abce626e6eea657d73fb",
    "github.com/opencontainers/runc/releases/download/v1.4.3/runc.amd64":
        "f6ae8efc0fa40079e1475e97cbe9d1bd3f106a28d6af78a11d9f1bd565515e60",
    "github.com/opencontainers/runc/releases/download/v1.4.3/runc.arm64":
        "633301e2e32f8a5ad54031aab4901eb00308bec677dd15faa2751e8f9dab5ca4",
    "github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-amd64-v1.9.1.tgz":
        "b98f74a0f8522f0a83867178729c1aa70f2158f90c45a2ca8fa791db1c76b303",
    "github.com/containernetworking/plugins/releases/download/v1.9.1/cni-plugins-linux-arm64-v1.9.1.tgz":
        "56171987d3947707c3563db2f4001bccaf50fd63468611b9f3cbecb1375ee7ec",
    "github.com/etcd-io/etcd/releases/download/v3.6.14/etcd-v3.6.14-linux-amd64.tar.gz":
        "ffe840ff9295808e88cce2794a18a5ac87f12a5203c8314d0bf6aa119b41bac5",
    "github.com/etcd-io/etcd/releases/download/v3.6.14/etcd-v3.6.14-linux-arm64.tar.gz":
        "fa1b80565ee6fc2df1ae6f57a508b221f3ecc7d591c317c581cd8281b0842b3e",
    "get.helm.sh/helm-v4.2.4-linux-amd64.tar.gz": "c306b46f719b0a4da32d0f78ee21bf90ce8d602f15b22ab753f0674d1670a7f3",
    "get.helm.sh/helm-v4.2.4-linux-arm64.tar.gz": "564de2191b881e9f71b5606b25345821ea1682f06ab90499d3ab22b530176da1",
};
