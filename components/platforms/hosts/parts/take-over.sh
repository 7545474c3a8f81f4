#!/usr/bin/env bash
# Writes the ownership file on a machine of an adopted cluster, without resetting the machine.
# The Pulumi program has already compared the machine's CA with the cluster's.
: "${CLUSTER:?}" "${IDENTITY:?}" "${machine_of:?}" "${records:?}"

take_over() {
  local owner since=@0 state=/etc/kubernetes/pulumi-kubeadm
  owner=$(head -n 1 "$machine_of" 2>/dev/null) || true
  [[ -z $owner || ($owner != "$CLUSTER" && ${owner% *} == "${CLUSTER% *}") ]] || return 0
  phase "taking over the machine"
  if [[ -s /etc/kubernetes/kubelet.conf && ! -e $state/member ]]; then
    keep_originals "$state/before-adoption"
    touch "$state/unconverted" "$state/member"
  fi
  # Remove the Node annotation that holds the old machine id. Otherwise keeps-its-name.sh would conclude that another
  # machine has taken this node name, and would not let the kubelet start.
  if [[ -s /etc/kubernetes/kubelet.conf ]]; then
    clear_annotation "$(cat "$state/node-name" 2>/dev/null || echo "$NODE")"
  fi
  # Mark the machine as adopted. If $records had no marker file, claim-machine.sh could mistake the ownership file for a
  # leftover of an interrupted `pulumi up`.
  install -D --mode 0644 /dev/null "$records/adopted"
  # Preserve the ownership file's modification time: when clear-machine.sh resets the machine, it deletes only the CNI
  # files that are newer than the ownership file.
  [[ -z $owner ]] || since=$(stat --format @%Y "$machine_of")
  put_file "$machine_of.adopted" 0644 "$CLUSTER"$'\n'"$IDENTITY"$'\n'"$NODE"
  touch --date "$since" "$machine_of.adopted"
  mv "$machine_of.adopted" "$machine_of"
  sync
}

clear_annotation() {
  [[ -e $records/keeps-its-name ]] || return 0
  KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl NO_PROXY="*" no_proxy="*" \
    kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 30s annotate node "$1" pulumi-kubeadm/machine- >/dev/null
}

# keep_originals FOLDER: backs up the files that pulumi-kubeadm overwrites when it first updates an adopted node.
keep_originals() {
  local path
  install -d -m 0700 "$1"
  for path in /etc/containerd/config.toml /etc/kubernetes/manifests /var/lib/kubelet/{config.yaml,kubeadm-flags.env} \
    /etc/systemd/system/{containerd.service,kubelet.service,kubelet.service.d}; do
    [[ ! -e $path ]] || cp --archive "$path" "$1"
  done
}

[[ ${1:-} == delete ]] || take_over </dev/null
