#!/usr/bin/env bash
# Defines functions that read the status of nodes and addon pods.

# Succeeds if any node is Ready. With `cni: none`, no node is Ready until the user installs a CNI.
has_ready_node() {
  [[ $(kubectl get nodes --output 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}') == *True* ]]
}

# pods_of K8S_APPS: prints each pod's readiness, name, node and waiting reason.
pods_of() {
  kubectl get pods --all-namespaces --selector "k8s-app in ($1)" --field-selector status.phase!=Failed,status.phase!=Succeeded \
    --output jsonpath='{range .items[*]}{.status.conditions[?(@.type=="Ready")].status} {.metadata.name} on {.spec.nodeName}: {.status.conditions[?(@.type=="PodScheduled")].message}{.status.containerStatuses[*].state.waiting.reason} {.status.containerStatuses[*].state.waiting.message}{"\n"}{end}'
}
