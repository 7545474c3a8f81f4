#!/usr/bin/env bash
# Finishes a join or an upgrade: sets the node's labels and taints, waits until it is Ready, and uncordons it.
: "${IDENTITY:?}" "${TOKEN_ID:?}" "${LABELS[@]-}" "${TAINTS[@]-}" "${CNI:?}" "${KUBERNETES_VERSION:?}" "${CONTAINERD_VERSION:?}"

ready_limit_seconds=300

main() {
  one_at_a_time
  # Pulumi passes `update` only when the SSH settings have changed, and then there is nothing to do.
  # A changed value or revision reruns the script with `create`.
  [[ ${1:-} != update ]] || return 0
  wait_for_api
  phase "setting labels and taints"
  reconcile_labels_and_taints
  phase "waiting until the node is Ready"
  wait_for "$ready_limit_seconds" "$NODE to be Ready" node_is_ready || explain_not_ready
  uncordon_node
  delete_token
}

# Applies the configured labels and taints, and removes those that an earlier run set but that are no longer configured.
# Leaves labels and taints from other sources alone.
reconcile_labels_and_taints() {
  local machine labels taints present
  wait_for 60 "the Node object" node_records ||
    fail "there is no Node named $NODE" "the kubelet never registered" "look at journalctl -u kubelet on the machine"
  # wait_for saved the output of node_records in LAST_SEEN. Use grep to drop any kubectl warnings from it.
  IFS='|' read -r _ labels taints present machine < <(grep "^$NODE|" <<<"$LAST_SEEN")
  [[ $machine == "$IDENTITY" ]] || kubectl annotate --overwrite node "$NODE" "pulumi-kubeadm/machine=$IDENTITY" >/dev/null
  change_set label "$(printf '%s\n' "${LABELS[@]}")" "$labels"
  change_set taint "$(printf '%s\n' "${TAINTS[@]}")" "$taints" "$present"
}

# Prints "name|labels|taints|current taints|machine ID" for the Node.
# The labels, taints and machine ID come from annotations that this script wrote earlier.
node_records() {
  local records of=.metadata.annotations.pulumi-kubeadm
  records=$(node_field "{.metadata.name}|{$of/labels}|{$of/taints}|{range .spec.taints[*]}{.key}:{.effect} {end}|{$of/machine}") &&
    [[ -n $records ]] && echo "$records"
}

# change_set label|taint WANTED PREVIOUS [CURRENT_TAINTS]: changes the node's labels or taints from the list PREVIOUS to
# the list WANTED. Saves WANTED in an annotation for the next run.
# CURRENT_TAINTS is needed because kubectl fails when asked to remove a taint that the node does not have.
change_set() {
  local kind=$1 wanted=$2 before=$3 present=${4:-} line arguments=()
  while read -r line; do
    [[ -z $line ]] || arguments+=("$line")
  done <<<"$wanted"
  for line in $before; do
    line=$(identifier "$kind" "$line")
    if ! grep --quiet --fixed-strings --line-regexp "$line" < <(identifiers "$kind" "$wanted") &&
      [[ $kind == label || " $present " == *" $line "* ]]; then
      arguments+=("$line-")
    fi
  done
  ((${#arguments[@]} == 0)) || kubectl "$kind" --overwrite node "$NODE" "${arguments[@]}" >/dev/null
  [[ $before == "${wanted//$'\n'/ }" ]] ||
    kubectl annotate --overwrite node "$NODE" "pulumi-kubeadm/${kind}s=${wanted//$'\n'/ }" >/dev/null
}

identifiers() {
  while read -r line; do
    identifier "$1" "$line"
  done <<<"$2"
}

# identifier KIND TEXT: prints a label or taint without its value. KIND is "label" or "taint".
# For example, the taint "gpu=yes:NoSchedule" becomes "gpu:NoSchedule".
identifier() {
  if [[ $1 == label ]]; then
    echo "${2%%=*}"
  else
    sed -E 's/^([^=:]*)(=[^:]*)?:/\1:/' <<<"$2"
  fi
}

node_is_ready() {
  local versions conditions
  versions=$(node_versions)
  conditions=$(node_field '{.status.conditions[?(@.type=="Ready")].status} {.status.conditions[?(@.type=="Ready")].message}')
  echo "$conditions (kubelet ${versions% *}, containerd ${versions#* })"
  [[ $versions == "$KUBERNETES_VERSION $CONTAINERD_VERSION" ]] || return 1
  # With `cni: none`, accept a node that is NotReady because the user has not installed a CNI plugin yet.
  [[ $conditions == True* || ($CNI == none && $conditions == *"cni plugin not initialized"*) ]]
}

explain_not_ready() {
  local cause="see the kubelet's message"
  case $LAST_SEEN in
    *cni* | *network*) cause="the network plugin is not ready; check the CNI pods on the node" ;;
    "" | Unknown*) cause="the kubelet does not report its status; look at journalctl -u kubelet on the machine" ;;
  esac
  fail "$NODE is not Ready after $ready_limit_seconds s: $LAST_SEEN" "$cause" "fix the cause, then run \`pulumi up\` again"
}

main "$@" </dev/null
