#!/usr/bin/env bash
# Matches Node names to the machine names in the stack configuration.
# PLACE is the configured name, such as worker-1. On AWS, the Node name (NODE) adds a unique suffix, as in
# worker-1-i3f9a2, because a replacement joins before the old machine is removed. Elsewhere, PLACE equals NODE.
: "${PLACE:?}"

has_name_suffix() {
  [[ $NODE != "$PLACE" ]]
}

is_in_same_place() {
  [[ $1 =~ ^$PLACE(-[a-z][0-9a-z]*)?$ ]]
}

# Whether this Node, such as worker-1-i3f9a2, is the newest worker-1-* Node and worker-1 is still in the stack
# configuration. Such a Node has no replacement yet, so admit.sh does not remove it. False if NODE has no suffix.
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
