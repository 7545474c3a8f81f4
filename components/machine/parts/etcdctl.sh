#!/usr/bin/env bash
# An etcdctl wrapper for stacked etcd. The including script must define kubectl.

# Runs etcdctl in an etcd pod on a node other than $NODE, preferring a Ready pod.
etcdctl() {
  local pod
  pod=$(kubectl --namespace kube-system get pods --selector component=etcd,tier=control-plane \
    --output jsonpath='{range .items[?(@.status.phase=="Running")]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}' |
    awk -v own="etcd-$NODE" '$1 == own {next} $2 == "True" {ready = $1; exit} first == "" {first = $1} END {print ready == "" ? first : ready}')
  if [[ -z $pod ]]; then
    echo "no other node has a running etcd member" >&2
    return 1
  fi
  # Set a time limit, because --request-timeout does not stop a `kubectl exec` that has lost its connection.
  limit_seconds=20 kubectl --namespace kube-system exec "$pod" -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt \
    --cert /etc/kubernetes/pki/etcd/healthcheck-client.crt --key /etc/kubernetes/pki/etcd/healthcheck-client.key "$@"
}
