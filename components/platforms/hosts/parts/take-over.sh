#!/usr/bin/env bash
# Marks a machine of an existing kubeadm cluster as owned by this stack, without resetting the machine.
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
  # Remove the Node annotation that identifies the machine, because this stack identifies the machine differently. With
  # a stale annotation, the kubelet's ExecCondition would keep the kubelet from starting.
  if [[ -s /etc/kubernetes/kubelet.conf ]]; then
    clear_annotation "$(cat "$state/node-name" 2>/dev/null || echo "$NODE")"
  fi
  # Mark the machine as adopted. Otherwise it would look like the leftover of an interrupted `pulumi up`, and be reset.
  install -D --mode 0644 /dev/null "$records/adopted"
  # Wiping the machine later removes only the CNI files that are newer than $machine_of. Backdate $machine_of, so that
  # the adopted cluster's CNI files are removed too.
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
