#!/usr/bin/env bash
# Prints a machine's CA certificates, Node details and cluster settings, one "name value" pair per line.
# Read-only, and prints no secrets.

main() {
  local file
  for file in ca.crt front-proxy-ca.crt etcd/ca.crt sa.pub; do
    [[ ! -e /etc/kubernetes/pki/$file ]] || echo "$file $(base64 --wrap 0 "/etc/kubernetes/pki/$file")"
  done
  [[ ! -e /etc/haproxy/kubernetes-ca.crt ]] || echo "haproxy $(base64 --wrap 0 /etc/haproxy/kubernetes-ca.crt)"
  [[ ! -e /var/lib/pulumi-kubeadm/machine-of ]] || echo "claim $(sed 's/ .*//; q' /var/lib/pulumi-kubeadm/machine-of)"
  [[ ! -s /etc/kubernetes/kubelet.conf ]] || read_node
  [[ ! -e /etc/kubernetes/manifests/kube-apiserver.yaml ]] || read_control_plane
  echo "end of report"
}

read_node() {
  local user
  user=$(ask kubelet auth whoami --output 'jsonpath={.status.userInfo.username}')
  ask kubelet get node "${user#system:node:}" --output \
    'jsonpath=node {.metadata.name}{"\n"}version {.status.nodeInfo.kubeletVersion}{"\n"}runtime {.status.nodeInfo.containerRuntimeVersion}{"\n"}'
  [[ ! -s /usr/local/lib/pulumi-kubeadm/kubelet ]] || echo "converted true"
}

read_control_plane() {
  local keys=/etc/kubernetes/pulumi-kubeadm-encryption/config.yaml
  ask admin --namespace kube-system get configmap kubeadm-config --output 'jsonpath={.data.ClusterConfiguration}' |
    sed --quiet --regexp-extended 's/^ *(controlPlaneEndpoint|podSubnet|serviceSubnet|dnsDomain): /\1 /p'
  ask admin --namespace kube-system get configmap pulumi-kubeadm-state --ignore-not-found \
    --output 'jsonpath=serial {.data.serial}{"\n"}format {.data.format}{"\n"}'
  ask admin get nodes --output 'jsonpath=nodes {.items[*].metadata.name}{"\n"}'
  sed --quiet 's/^ *- --encryption-provider-config=/encryption-file /p' /etc/kubernetes/manifests/kube-apiserver.yaml
  [[ ! -e $keys ]] ||
    echo "encryption $(sed --quiet 's/.*name: key\([0-9]*\), secret: "\(.*\)".*/\1 \2/p' "$keys" | sort --numeric-sort | sha256sum | cut -c1-16)"
}

# ask NAME ARGUMENT...: runs kubectl with the kubeconfig /etc/kubernetes/NAME.conf, without writing a cache.
ask() {
  NO_PROXY="*" no_proxy="*" kubectl --cache-dir /dev/null --kubeconfig "/etc/kubernetes/$1.conf" --request-timeout 20s "${@:2}"
}

main "$@" </dev/null
