#!/usr/bin/env bash
# Says how the pods of an addon are.

# Without a pod network of ours no node is Ready until the user's own is there, which nothing here waits for.
has_ready_node() {
  [[ $(kubectl get nodes --output 'jsonpath={.items[*].status.conditions[?(@.type=="Ready")].status}') == *True* ]]
}

# pods_of LABELS: whether each is ready, its name, its node, and why it waits.
pods_of() {
  kubectl get pods --all-namespaces --selector "k8s-app in ($1)" --field-selector status.phase!=Failed,status.phase!=Succeeded \
    --output jsonpath='{range .items[*]}{.status.conditions[?(@.type=="Ready")].status} {.metadata.name} on {.spec.nodeName}: {.status.conditions[?(@.type=="PodScheduled")].message}{.status.containerStatuses[*].state.waiting.reason} {.status.containerStatuses[*].state.waiting.message}{"\n"}{end}'
}
