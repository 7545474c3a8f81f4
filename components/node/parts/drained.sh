#!/usr/bin/env bash
# Annotates the nodes that pulumi-kubeadm cordons, so that it never uncordons a node that someone else cordoned.

readonly drained_mark=pulumi-kubeadm/drained

# mark_drained REASON: annotates the node, so that it is uncordoned later. A node that someone else has cordoned gets no
# annotation, and so stays cordoned.
mark_drained() {
  local name_and_cordon
  name_and_cordon=$(node_field '{.metadata.name}{.spec.unschedulable}') || return 1
  [[ $name_and_cordon != "$NODE" ]] ||
    kubectl annotate --overwrite node "$NODE" "$drained_mark=$1" >/dev/null
}

uncordon_node() {
  local mark
  mark=$(node_field "{.metadata.annotations.$drained_mark}") || return 1
  [[ -n $mark ]] || return 0
  phase "uncordoning the node"
  kubectl uncordon "$NODE" >/dev/null && kubectl annotate node "$NODE" "$drained_mark-" >/dev/null
}
