#!/usr/bin/env bash
# Access to what the cluster knows about the Pulumi state that manages it (ADR 39). Needs kubectl-once.sh.

# Holds the claim of an unfinished update on the admin machine, where it can be read while the API is down.
readonly lock_file=/run/pulumi-kubeadm-claim

held_lock() {
  cat "$lock_file" 2>/dev/null || true
}

is_control_plane() {
  [[ -e /etc/kubernetes/manifests/kube-apiserver.yaml ]]
}

# On a control plane, uses the local API server, because the load balancer may be down.
nearest_kubectl() {
  if is_control_plane; then
    kubectl_once --server https://127.0.0.1:6443 --tls-server-name kubernetes "$@"
  else
    kubectl_once "$@"
  fi
}
