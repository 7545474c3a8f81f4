#!/usr/bin/env bash
# Removes a node from the cluster: drains it, then deletes its Node object and its etcd member.
# First waits until the removal cannot break etcd's quorum or exceed the pool's maxUnavailable.
: "${HAS_ETCD:?}" "${ADDRESS:?}" "${TOKEN_ID:?}" "${TOKEN_SECRET:?}"

quorum_limit_seconds=900
pool_limit_seconds=1800
detach_limit_seconds=120

remove_node() {
  local state=""
  open_pool_lock
  if [[ $HAS_ETCD == true ]]; then
    phase "waiting until this control plane can be removed safely"
    wait_for_quorum "$NODE"
  elif reports_ready; then
    phase "waiting until the pool's maxUnavailable allows the removal"
    wait_for "$pool_limit_seconds" "the pool $POOL to have enough available nodes without $NODE" lock_if leave_pool ||
      fail "too many nodes of the pool $POOL would be unavailable: $LAST_SEEN" "other nodes are NotReady, cordoned, or still joining" \
        "repair or remove those nodes, or raise the pool's maxUnavailable"
    unlock_pool
  fi
  if reports_ready; then
    state=alive
    drain_node leaving
    release_volumes
  fi
  # Create a one-week token, so that the machine can rejoin if this removal fails and the user then keeps the node.
  # The description starts with "leaving", so that other nodes do not mistake the token for a join in progress.
  TOKEN_MINUTES=10080 create_token "$TOKEN_ID" "$TOKEN_SECRET" "leaving $NODE"
  # Delete the Node first, then the etcd member. If the script is interrupted in between, the machine can still rejoin.
  # In the opposite order, join.sh would find the Node and skip the join, leaving the machine out of etcd.
  phase "deleting the node"
  kubectl delete node "$NODE" --ignore-not-found >/dev/null
  [[ $POOL != control-plane ]] || delete_mirror_pods "$NODE"
  if [[ $HAS_ETCD == true ]]; then
    remove_member "https://$ADDRESS:2380" "$state" ||
      fail "could not remove the etcd member: $LAST_SEEN" "another etcd member is missing or not healthy" "repair the other members first"
  fi
  phase "revoking the join token"
  delete_token
}

# Whether the Node is Ready. Exits if the API server does not answer, because assuming NotReady would remove the node
# without a drain.
reports_ready() {
  local readiness
  readiness=$(node_readiness) ||
    fail "could not read whether $NODE is Ready" "the API server does not answer" "see the API server's log"
  is_ready "$readiness"
}

# wait_for_quorum NODE: waits until etcd would keep its quorum without NODE, whose IP is $ADDRESS. On return, the caller
# holds the lock that keeps other control planes from joining or leaving.
wait_for_quorum() {
  wait_for "$quorum_limit_seconds" "etcd and the API to be healthy without $1" lock_if quorum_survives ||
    fail "$1 cannot be removed safely: $LAST_SEEN" "another etcd member or API server is missing or not healthy" \
      "repair the other members first"
}

# Waits for the node's volumes to detach while its kubelet can still unmount them. If the Node were deleted first,
# rescheduled pods would wait six minutes for their volumes. A timeout is ignored, because volumes of DaemonSet pods
# never detach.
release_volumes() {
  wait_for "$detach_limit_seconds" "the volumes of $NODE to be detached" has_no_volumes || true
}

has_no_volumes() {
  local volumes
  volumes=$(kubectl get volumeattachments --output 'jsonpath={range .items[*]}{.spec.nodeName} {.spec.source.persistentVolumeName}{"\n"}{end}') || return 1
  volumes=$(awk -v node="$NODE" '$1 == node {print $2}' <<<"$volumes" | paste -sd' ')
  echo "$volumes"
  [[ -z $volumes ]]
}

# Starts the node's removal by cordoning it. Returns 1 instead if that would exceed the pool's maxUnavailable.
# The cordon makes concurrent removals count this node as unavailable.
leave_pool() {
  pool_survives && mark_drained leaving && kubectl cordon "$NODE"
}

# Whether enough other nodes of the pool are available. Always true for a pool that was removed from the configuration.
pool_survives() {
  local record nodes unavailable names others
  record=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --output "jsonpath={.data.nodes-$POOL} {.data.maxUnavailable-$POOL}/{.data.names}") || return 1
  IFS=/ read -r record names <<<"$record"
  read -r nodes unavailable <<<"$record"
  [[ -n $unavailable ]] || return 0
  others=$(available_nodes) || return 1
  others=$(others_of_pool "$names" <<<"$others" | wc -l)
  echo "$others of $nodes nodes would remain available, $((nodes - unavailable)) required"
  ((others >= nodes - unavailable)) || return 1
  [[ $POOL != control-plane ]] || api_servers_suffice $((nodes - unavailable))
}

# Prints the names of the nodes that are Ready and schedulable.
available_nodes() {
  kubectl get nodes --output 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status} {.spec.unschedulable}{"\n"}{end}' |
    awk '$2 == "True" && $3 != "true" {print $1}'
}

# Whether etcd keeps its quorum and enough API servers stay Ready without this control plane.
quorum_survives() {
  local declared
  declared=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --output jsonpath='{.data.controlPlaneNodes}') || return 1
  if [[ -z $declared ]]; then
    echo "the ConfigMap pulumi-kubeadm does not record the desired number of control planes"
    return 1
  fi
  quorum_survives_removal "$declared" && api_servers_suffice $((declared - 1))
}

# api_servers_suffice NUMBER: succeeds if at least NUMBER API servers on other nodes are Ready.
# Checking etcd is not enough, because an API server can be down while etcd is healthy.
api_servers_suffice() {
  local pods others
  pods=$(kubectl --namespace kube-system get pods --selector component=kube-apiserver,tier=control-plane \
    --output 'jsonpath={range .items[*]}{.metadata.name} {.status.conditions[?(@.type=="Ready")].status}{"\n"}{end}') || return 1
  # If this node's API server is already down, removing the node loses no API server.
  [[ $'\n'$pods$'\n' == *$'\n'"kube-apiserver-$NODE True"$'\n'* ]] || return 0
  others=$(($(grep --count ' True$' <<<"$pods") - 1))
  echo "$others other API servers are Ready, $1 required"
  ((others >= $1))
}

# delete_mirror_pods NODE: deletes the node's etcd and API server pods, which would otherwise appear to be running for a
# minute after the Node is deleted.
delete_mirror_pods() {
  kubectl --namespace kube-system delete pod "etcd-$1" "kube-apiserver-$1" --ignore-not-found --force --grace-period 0 >/dev/null 2>&1 || true
}
