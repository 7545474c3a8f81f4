#!/usr/bin/env bash
# Stores the Pulumi state's ID and revision number (SERIAL) in a ConfigMap, to detect outdated copies of the state.
# During `pulumi destroy`, it only checks that the state is current.
: "${SERIAL:?}" "${MANIFEST:?}"

main() {
  local serial
  phase "checking that the Pulumi state is up to date"
  if [[ ${1:-} == delete ]]; then
    # Skip the check if the API server does not answer, so that a broken cluster can still be destroyed.
    serial=$(recorded_serial kubectl_once 2>/dev/null) || return 0
    refuse_outdated_state "$serial"
    return
  fi
  wait_for_api
  serial=$(recorded_serial kubectl)
  refuse_outdated_state "$serial"
  phase "recording the serial (revision number) of the Pulumi state in the cluster: $SERIAL"
  apply_objects --force-conflicts <<<"$MANIFEST"
}

# recorded_serial KUBECTL_FUNCTION: prints the Pulumi state's revision number as stored in the cluster, or nothing.
recorded_serial() {
  "$1" --namespace kube-system get configmap pulumi-kubeadm-state --ignore-not-found --output 'jsonpath={.data.serial}'
}

refuse_outdated_state() {
  [[ $1 =~ ^[1-9][0-9]*$ ]] && (($1 > SERIAL)) || return 0
  fail "the cluster was last updated from a Pulumi state with serial (revision number) $1, but this state has serial $SERIAL" "this is an outdated copy of the state" \
    "use the latest Pulumi state, or first finish an interrupted \`pulumi up\`; if the latest state is lost, see docs/tasks/protection.md"
}

main "$@" </dev/null
