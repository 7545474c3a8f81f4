#!/usr/bin/env bash
# Joins this machine to the cluster, unless it is a member already.
: "${ADDRESS:?}" "${ENDPOINT:?}" "${HAS_ETCD:?}"

main() {
  one_at_a_time
  start_log join
  # Set NO_PROXY, so that cluster traffic bypasses the HTTP proxy. Workers use "*". Control planes add only the
  # cluster's addresses, because kubeadm copies NO_PROXY into the static pods, and those pods may need the proxy.
  if declare -F keep_cluster_off_proxy >/dev/null; then
    keep_cluster_off_proxy
  else
    export NO_PROXY="*" no_proxy="*"
  fi
  if is_member && node_exists; then
    phase "already joined the cluster"
    return
  fi
  clear_leftovers leave_cluster
  place_files
  phase "kubeadm join"
  (run_kubeadm join "$(preflight_flag)" || exit) &
  # On a control plane (recognized by its CA key), restart the kubelet once the local API server is up. The kubelet then
  # registers its Node without waiting for its next retry.
  if [[ -e /etc/kubernetes/pki/ca.key ]]; then
    wake_kubelet $!
  fi
  wait $! || explain_kubeadm
  mark_member
}

# Whether this machine's Node still exists. If not, the node was removed and must join again.
node_exists() {
  wait_for 120 "the API server to answer" own_node name ||
    fail "could not check whether the Node exists: $LAST_SEEN" "no API server answers, or the kubelet certificate has expired" \
      "repair the control planes, or replace this machine"
  # Match a whole line, because the output may also contain warnings.
  grep --quiet --line-regexp --fixed-strings "node/$NODE" <<<"$LAST_SEEN"
}

# own_node FORMAT: prints this machine's Node object, or nothing if it does not exist.
own_node() {
  command kubectl --kubeconfig /etc/kubernetes/kubelet.conf --server "https://$ENDPOINT" --request-timeout 10s \
    get node "$NODE" --ignore-not-found --output "$1"
}

# Cleans up this machine's previous cluster membership before it rejoins. `kubeadm reset` leaves the Node and the etcd
# member behind, and either can block the new join.
leave_cluster() {
  systemctl stop kubelet
  if [[ -s /etc/kubernetes/admin.conf ]]; then
    wait_for 60 "the Node to be deleted" kubectl delete node "$NODE" --ignore-not-found ||
      fail "the Node left by an interrupted join could not be deleted: $LAST_SEEN" "no API server answers" "repair the other control planes first"
    [[ $HAS_ETCD != true ]] || remove_member "https://$ADDRESS:2380" ||
      fail "the etcd member left by an interrupted join could not be removed" "etcd has no quorum, or does not answer" "repair the other control planes first"
  elif [[ -s /etc/kubernetes/kubelet.conf ]]; then
    # The kubelet was stopped above, so its Node will become NotReady. Wait for that, because kubeadm refuses to join
    # while a Ready Node has the same name. The kubelet's credentials do not allow deleting the Node instead.
    wait_for 120 "the Node to be NotReady" own_node_is_not_ready || true
  fi
}

own_node_is_not_ready() {
  local readiness
  readiness=$(own_node 'jsonpath={.status.conditions[?(@.type=="Ready")].status}') && [[ $readiness != True ]]
}

main "$@" </dev/null
