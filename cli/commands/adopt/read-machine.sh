#!/usr/bin/env bash
# Prints the files (including private keys) and system details needed to adopt a machine, without changing it.
: "${ROLE:?}"

main() {
  shopt -s nullglob
  files /var/lib/pulumi-kubeadm/machine-of /etc/kubernetes/pulumi-kubeadm/member
  entry virtual-address sed --quiet '/virtual_ipaddress {/ {n; s/ //gp}' /usr/local/lib/pulumi-kubeadm/keepalived.conf
  [[ $ROLE == other ]] || read_node
  [[ $ROLE != control-plane ]] || read_control_plane
}

read_node() {
  files /etc/kubernetes/{pki/ca.crt,manifests/*} /var/lib/kubelet/config.yaml /etc/containerd/config.toml \
    /etc/containerd/{pulumi-kubeadm/*.toml,certs.d/*/hosts.toml}
  names /etc/kubernetes/pulumi-kubeadm/{patches/*,files/*/*} /etc/containerd/pulumi-kubeadm/environment \
    /etc/sysctl.d/99-z?-pulumi-kubeadm*.conf /{etc,usr/lib}/systemd/system/{kubelet,containerd}.service.d/*.conf /etc/etcd.env
  entry path echo "$PATH"
  entry kubectl type -P kubectl
  entry docker type -P dockerd
  entry cgroups stat --file-system --format %T /sys/fs/cgroup
  entry kubelet-command cat "/proc/$(systemctl show --property MainPID --value kubelet)/cmdline"
  entry kubelet-server sed --quiet 's/^ *server: //p' /etc/kubernetes/kubelet.conf
  entry containerd containerd config dump
  entry containerd-defaults containerd config default
}

read_control_plane() {
  files /etc/kubernetes/pki/{ca.key,sa.{key,pub},{front-proxy-ca,etcd/ca}.{crt,key}} /etc/kubernetes/pulumi-kubeadm-encryption/config.yaml
  entry snapshots-key sed --quiet "s/^KEY='\(.*\)'$/\1/p" /usr/local/lib/pulumi-kubeadm/etcd-upload
  entry documents get configmap kubeadm-config kubelet-config kube-proxy --namespace kube-system --ignore-not-found --output json
  entry nodes get nodes --output json
  entry addons get configmap --namespace kube-system --selector pulumi-kubeadm/addon --output name
  entry workloads get daemonsets,deployments --all-namespaces --show-managed-fields \
    --output 'jsonpath={range .items[*]}{.metadata.namespace}/{.metadata.name} {.metadata.managedFields[*].manager}{"\n"}{end}'
}

# --cache-dir is deliberately a path that cannot be created, so that kubectl writes nothing to the machine.
get() {
  kubectl --kubeconfig /etc/kubernetes/admin.conf --cache-dir /dev/null/none --request-timeout 20s get "$@"
}

# entry NAME COMMAND...: runs COMMAND and prints "entry OUTPUT NAME", with the output gzipped and base64-encoded. Prints
# nothing if the command fails.
entry() {
  local packed
  packed=$(
    trap - ERR
    "${@:2}" 2>/dev/null | gzip | base64 --wrap 0
  ) || return 0
  echo "entry $packed $1"
}

files() {
  local file
  for file; do
    entry "$file" cat "$file"
  done
}

names() {
  local file
  for file; do
    entry "$file" test -s "$file"
  done
}

main "$@" </dev/null
