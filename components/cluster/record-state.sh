#!/usr/bin/env bash
# Stores the Pulumi state's ID and revision number (SERIAL) in a ConfigMap, to detect outdated copies of the state.
# During `pulumi destroy`, it only checks that the state is current.
# CLAIMS are the claims that the cluster may hold; if there are none, it may hold any.
: "${SERIAL:?}" "${DIGEST:?}" "${CLAIMS[@]-}" "${MANIFEST:?}" "${lock_file:?}"

readonly state_advice="use the latest Pulumi state, or first finish an interrupted \`pulumi up\`; if the latest state is lost, see docs/tasks/protection.md"

main() {
  local record
  phase "checking that the Pulumi state is up to date"
  if [[ ${1:-} == delete ]]; then
    # Skip the check if the API server does not answer, so that a broken cluster can still be destroyed.
    record=$(read_record kubectl_once 2>/dev/null) || return 0
    refuse_outdated_state "$record"
    return
  fi
  wait_for_api
  record=$(read_record kubectl)
  refuse_outdated_state "$record"
  refuse_other_claim "${record##*/}"
  refuse_other_claim "$(held_lock)"
  phase "recording the serial (revision number) of the Pulumi state in the cluster: $SERIAL"
  apply_objects --force-conflicts <<<"$MANIFEST"
  rm --force "$lock_file"
}

# read_record KUBECTL_FUNCTION: prints SERIAL/DIGEST/CLAIM as stored in the cluster, or nothing.
read_record() {
  "$1" --namespace kube-system get configmap pulumi-kubeadm-state --ignore-not-found \
    --output 'jsonpath={.data.serial}/{.data.digest}/{.data.claim}'
}

refuse_outdated_state() {
  local serial digest
  IFS=/ read -r serial digest _ <<<"$1"
  [[ $serial =~ ^[1-9][0-9]*$ ]] || return 0
  ((serial <= SERIAL)) ||
    fail "the cluster was last updated from a Pulumi state with serial (revision number) $serial, but this state has serial $SERIAL" \
      "this is an outdated copy of the state" "$state_advice"
  # Every attempt of the first update has the same serial, whatever its configuration.
  [[ ${#CLAIMS[@]} == 0 || $serial != "$SERIAL" || $digest == "$DIGEST" ]] ||
    fail "the cluster has recorded another configuration for serial $SERIAL" "it was updated from another copy of the state" "$state_advice"
}

refuse_other_claim() {
  [[ -z $1 || ${#CLAIMS[@]} == 0 || " ${CLAIMS[*]} " == *" $1 "* ]] ||
    fail "the cluster holds the claim $1, which this state did not make" "an update has started from another copy of the state" "$state_advice"
}

main "$@" </dev/null
