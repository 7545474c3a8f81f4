#!/usr/bin/env bash
# Provides helpers that match Node names to PLACE, the node's name in the stack configuration.
# On AWS, a replacement joins before the old machine is removed, so Node names get a unique suffix. For example, PLACE
# is worker-1 and NODE is worker-1-i3f9a2. Elsewhere, NODE equals PLACE.
: "${PLACE:?}"

has_name_suffix() {
  [[ $NODE != "$PLACE" ]]
}

is_in_same_place() {
  [[ $1 =~ ^$PLACE(-[a-z][0-9a-z]*)?$ ]]
}

# Whether this Node is still in the stack configuration and no replacement has joined. Such a Node must not be removed.
# Always false outside AWS, where a replacement reuses the Node's name.
is_configured_and_not_replaced() {
  local places names name last=""
  has_name_suffix && is_this_machine || return 1
  places=$(kubectl --namespace kube-system get configmap pulumi-kubeadm --output 'jsonpath={.data.places}') ||
    fail "could not read the configured node names from the ConfigMap pulumi-kubeadm" "the API server does not answer" "see the API server's log"
  names=$(kubectl get nodes --sort-by .metadata.creationTimestamp --output 'jsonpath={range .items[*]}{.metadata.name}{"\n"}{end}') ||
    fail "could not list the Nodes" "the API server does not answer" "see the API server's log"
  while read -r name; do
    ! is_in_same_place "$name" || last=$name
  done <<<"$names"
  [[ $last == "$NODE" && " $places " == *" $PLACE "* ]]
}
