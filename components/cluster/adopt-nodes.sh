#!/usr/bin/env bash
# Annotates each Node with the ID of its machine.
# Runs instead of `kubeadm init` when this stack takes over an existing cluster. Without the annotation, admit.sh (which
# adds and removes Nodes) would later mistake the Node for a leftover from a replaced machine.
: "${NAMES[@]:?}" "${IDENTITIES[@]:?}"

main() {
  local index
  one_at_a_time
  wait_for_api
  phase "annotating the adopted Nodes"
  for index in "${!NAMES[@]}"; do
    kubectl annotate --overwrite node "${NAMES[index]}" "pulumi-kubeadm/machine=${IDENTITIES[index]}" >/dev/null
  done
}

main "$@" </dev/null
