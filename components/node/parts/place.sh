#!/usr/bin/env bash
# Helpers for Node names with a suffix.
# On AWS, a replacement joins before the old machine is removed, so each Node needs a unique name: NODE is
# worker-1-i3f9a2, and PLACE is the configured name, worker-1. Elsewhere, PLACE equals NODE.
: "${PLACE:?}"

has_name_suffix() {
  [[ $NODE != "$PLACE" ]]
}

is_in_same_place() {
  [[ $1 =~ ^$PLACE(-[a-z][0-9a-z]*)?$ ]]
}

# Whether this Node must be kept. For example, the Node worker-1-i3f9a2 is kept if worker-1 is still in the stack
# configuration and there is no newer Node named worker-1-*.
is_newest_in_configured_place() {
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
