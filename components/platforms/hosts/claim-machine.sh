#!/usr/bin/env bash
# Reserves an unused machine for this cluster, by writing the cluster's name and id to the file $machine_of.
# With the argument `delete`, the script removes what pulumi-kubeadm installed on the machine.
: "${CLUSTER:?}" "${IDENTITY:?}" "${NAME_CHECK:?}" "${kubelet_settings:?}" "${records:?}" "${haproxy_ca:?}" "${machine_of:?}"

main() {
  read_claim
  if [[ ${1:-} == delete ]] && is_ours; then
    kill_interrupted_step
  fi
  one_at_a_time
  # Lock the whole machine, not just this node name. After a rename, Pulumi may clean up the old name and set up the new
  # name at the same time.
  exec 8>/run/pulumi-kubeadm-claim.lock
  flock 8
  if [[ ${1:-} == delete ]]; then
    release
    return
  fi
  phase "marking the machine as owned by this cluster"
  read_claim
  if is_orphaned_claim; then
    phase "removing the ownership file left by an interrupted update of ${claimed_by% *}"
    clear_machine
    read_claim
  fi
  [[ -z $claimed_by || $claimed_by == "$CLUSTER" ]] || refuse_claimed_machine
  [[ $claimed_as == "$IDENTITY" && $claimed_for == "$NODE" ]] || take_machine
  # NAME_CHECK is refuse-if-replaced.sh. Existing machines have it at this path, where take-over.sh looks for it.
  ensure_file "$records/keeps-its-name" 0755 "$NAME_CHECK"
  ensure_file "$kubelet_settings" 0644 $'[Service]\nExecCondition='"$records/keeps-its-name"
}

refuse_claimed_machine() {
  [[ ${claimed_by% *} != "${CLUSTER% *}" ]] ||
    fail "the machine belongs to the cluster $claimed_by, but this stack's state has the id ${CLUSTER##* }" \
      "the Pulumi state that created the cluster is missing, another backend or stack is selected, or the component was renamed or moved" \
      "leave the machine as it is; select the original backend and stack, or restore the state (docs/tasks/state.md); if you renamed or moved the component, undo the change or set the resource option \`aliases\`"
  fail "the machine belongs to the cluster $claimed_by" "another stack uses the machine, or the stack or component was renamed" \
    "use another machine, or revert the rename (a renamed component needs \`aliases\` and its old clusterName); removing the machine from the other stack frees it, but deletes its etcd data and snapshots"
}

take_machine() {
  local had_ip
  had_ip=$(command -v ip) || true
  await_address
  if [[ -n $claimed_as ]]; then
    # If the machine runs etcd, refuse to reuse it under another node name. The Pulumi program checks this too, but only
    # after the stack's first successful `pulumi up`.
    [[ $claimed_for == "$NODE" ]] || ! pidof etcd >/dev/null ||
      fail "the machine is already in use as $claimed_for, and runs an etcd member" "the \"hosts\" key now lists the machine under another name" \
        "list this machine as $claimed_for again, and use another for $NODE; if $claimed_for has already been replaced, stop etcd on this machine"
    phase "resetting the machine, which still has leftovers from when it was $claimed_for"
    clear_machine
    claimed_by=""
  fi
  [[ -n $claimed_by ]] || refuse_used_machine
  refuse_read_only_system
  install_missing_packages
  # Without the `ip` command, the first call could not check anything.
  [[ -n $had_ip ]] || await_address
  put_file "$machine_of" 0644 "$CLUSTER"$'\n'"$IDENTITY"$'\n'"$NODE"
}

# Fails if /usr/local is not writable, as on an immutable operating system.
refuse_read_only_system() {
  local output
  output=$(install --directory "$records" 2>&1) ||
    fail "cannot write to /usr/local: $output" "/usr is read-only, as on Flatcar, or the disk is full" \
      "use a machine with a writable /usr/local"
}

# Reads the owning cluster, the machine id and the node name from the file $machine_of. All three are empty if the file
# does not exist. Older versions of pulumi-kubeadm wrote only the cluster.
read_claim() {
  claimed_by="" claimed_as="" claimed_for=""
  [[ -e $machine_of ]] || return 0
  { read -r claimed_by && read -r claimed_as && read -r claimed_for; } <"$machine_of" || true
  claimed_for=${claimed_for:-$NODE}
}

is_ours() {
  [[ $claimed_by == "$CLUSTER" && $claimed_for == "$NODE" ]]
}

# Whether an interrupted `pulumi up` reserved the machine but installed nothing, so it is safe to reserve again.
is_orphaned_claim() {
  local record
  # $CLUSTER is "NAME ID". The ID is random, so a retry gets a new ID unless Pulumi saved the first one.
  [[ ${claimed_by% *} == "${CLUSTER% *}" && $claimed_by != "$CLUSTER" && ! -e $haproxy_ca ]] || return 1
  for record in "$records"/*; do
    [[ ! -e $record || $record == "$records/keeps-its-name" ]] || return 1
  done
}

release() {
  read_claim
  if ! is_ours; then
    echo "$NODE: the machine is not marked as this cluster's $NODE, so it was not reset"
    return
  fi
  clear_machine
}

# Kills the processes that an interrupted `pulumi up` left running, such as kubeadm. This is safe, because the caller
# resets the machine next.
kill_interrupted_step() {
  local pid pids name
  name=$(cat /etc/kubernetes/pulumi-kubeadm/node-name 2>/dev/null || echo "$NODE")
  # Find the processes that have this node's lock file open. Ignore errors: `find` fails if any process exits during the
  # search.
  mapfile -t pids < <(find /proc -maxdepth 3 -path '*/fd/*' \( -lname "/run/pulumi-kubeadm-$NODE.lock" -o -lname "/run/pulumi-kubeadm-$name.lock" \) 2>/dev/null |
    sed 's#/fd/[0-9]*$##; s#.*/##' | sort --unique || true)
  # Do not interrupt a package installation. Kill nothing, and let the caller wait for the lock.
  for pid in "${pids[@]}"; do
    [[ $(cat "/proc/$pid/comm" 2>/dev/null) != @(apt-get|dpkg) ]] || return 0
  done
  ((${#pids[@]} > 0)) || return 0
  phase "killing a script left by an interrupted update"
  kill -KILL "${pids[@]}" 2>/dev/null || true
}

main "$@" </dev/null
