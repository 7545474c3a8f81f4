#!/usr/bin/env bash
# Drains a node before its kubelet or containerd is upgraded.
: "${KUBERNETES_VERSION:?}" "${CONTAINERD_VERSION:?}" "${drained_mark:?}"

readonly reason=$KUBERNETES_VERSION-containerd-$CONTAINERD_VERSION
turn_limit_seconds=1800

main() {
  local versions
  one_at_a_time
  wait_for_api
  versions=$(node_versions)
  if needs_drain "$versions"; then
    wait_for_pool_capacity
    drain_node "$reason"
  else
    # An earlier run may have cordoned the node for an upgrade that the user has since reverted.
    uncordon_node
  fi
}

# needs_drain VERSIONS: whether the kubelet's minor version or containerd's version changes. VERSIONS holds the node's
# current kubelet and containerd versions, such as "1.37.1 2.3.7".
needs_drain() {
  local kubelet=${1% *} containerd=${1#* }
  [[ -n $1 && (${kubelet%.*} != "${KUBERNETES_VERSION%.*}" || $containerd != "$CONTAINERD_VERSION") ]]
}

# Waits until the pool's maxUnavailable allows this drain. Pulumi normally orders the drains, but after an interrupted
# `pulumi up` it may start several at once.
wait_for_pool_capacity() {
  open_pool_lock
  wait_for "$turn_limit_seconds" "other nodes of the pool $POOL to be available" lock_if cordon_if_pool_has_room ||
    fail "pool $POOL has reached maxUnavailable: $LAST_SEEN" "those nodes are still being upgraded, or their upgrade failed" \
      "find out why they are still drained, then run \`pulumi up\` again"
  unlock_pool
}

# Cordons the node, unless the pool has reached maxUnavailable.
# Also annotates the node as drained, so that other drains count it toward that limit.
cordon_if_pool_has_room() {
  pool_has_room && mark_drained "$reason" && kubectl cordon "$NODE"
}

# Whether fewer than maxUnavailable nodes of the pool are drained for this upgrade. Nodes drained for other reasons are
# not counted, because waiting for them could block the upgrade forever.
pool_has_room() {
  local record room places names nodes away
  record=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --output "jsonpath={.data.maxUnavailable-$POOL}/{.data.places}/{.data.names}") || return 1
  IFS=/ read -r room places names <<<"$record"
  nodes=$(kubectl get nodes --output "jsonpath={range .items[*]}{.metadata.name} {.metadata.annotations.$drained_mark}{\"\n\"}{end}") || return 1
  away=$(awk -v reason="$reason" '$2 == reason {print $1}' <<<"$nodes" | others_of_pool "$names" "$places")
  echo "${away//$'\n'/, }"
  [[ -z $room ]] || (($(grep --count . <<<"$away") < room))
}

main "$@" </dev/null
