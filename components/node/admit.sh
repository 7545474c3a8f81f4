#!/usr/bin/env bash
# Lets a machine join: removes any leftovers of a previous node with the same name, then creates a bootstrap token.
# With the argument `delete`, removes the node from the cluster instead.
# ADMISSION is only a trigger. The Pulumi program sets it to a new timestamp when a failed `pulumi up` is retried.
# Pulumi then reruns this script, which renews the token in case it has expired.
: "${HAS_ETCD:?}" "${ADDRESS:?}" "${IDENTITY:?}" "${TOKEN_ID:?}" "${TOKEN_SECRET:?}" "${TOKEN_MINUTES:?}" "${ADMISSION:?}"

main() {
  one_at_a_time
  wait_for_api
  if [[ ${1:-} == delete ]]; then
    if is_configured_and_not_replaced; then
      phase "not removing the node: it is still configured, and no other machine has replaced it"
      return
    fi
    remove_node
    return
  fi
  if is_this_machine; then
    phase "this machine has already joined the cluster"
    return
  fi
  # Delete any old Node with this name. Skip this when Pulumi reruns the script with the argument `update`: by then,
  # this machine may have registered its own Node.
  [[ ${1:-} == update ]] || clear_earlier_machine
  if [[ $HAS_ETCD == true ]]; then
    clear_predecessors
    wait_for_turn
    clear_learners
  fi
  phase "creating a join token valid for $TOKEN_MINUTES minutes"
  create_token "$TOKEN_ID" "$TOKEN_SECRET" "$NODE"
}

is_this_machine() {
  local machine
  machine=$(node_field '{.metadata.annotations.pulumi-kubeadm/machine}') ||
    fail "could not read the machine ID annotation on the Node $NODE" "the API server does not answer" "see the API server's log"
  [[ $machine == "$IDENTITY" ]]
}

clear_earlier_machine() {
  local earlier
  earlier=$(node_field '{.metadata.name}') ||
    fail "could not check for a Node named $NODE" "the API server does not answer" "see the API server's log"
  if [[ -n $earlier ]]; then
    phase "deleting the Node of a previous machine with this name"
    if ! wait_for 90 "the previous machine's Node to become NotReady" node_is_not_ready && reports_ready; then
      fail "a node named $NODE is Ready in the cluster" "another machine with this name is still running" "stop that machine, or give this one another name"
    fi
    kubectl delete node "$NODE" >/dev/null
    [[ $POOL != control-plane ]] || delete_mirror_pods "$NODE"
  fi
  [[ $HAS_ETCD == true ]] || return 0
  remove_member "https://$ADDRESS:2380" ||
    fail "could not remove the etcd member of a previous machine at $ADDRESS: $LAST_SEEN" "etcd has no quorum, or none of its members answers" \
      "repair the failed etcd members first"
}

node_is_not_ready() {
  local readiness
  readiness=$(node_readiness) && ! is_ready "$readiness"
}

main "$@" </dev/null
