#!/usr/bin/env bash
# Provides helpers that track which nodes pulumi-kubeadm cordoned, so that only those nodes get uncordoned.

readonly drained_mark=pulumi-kubeadm/drained

# mark_drained REASON: adds the annotation that allows these scripts to uncordon the node later.
# Skips a node that is already cordoned, so that someone else's cordon is never undone.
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
