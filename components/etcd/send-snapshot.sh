#!/usr/bin/env bash
# Copies an etcd snapshot to the machine that restores it. Runs on the user's computer.
# SNAPSHOT_FILE is empty if Pulumi recreates this step only because that machine is replaced after the restore.
: "${SNAPSHOT_FILE?}"

main() {
  if [[ ${1:-} == delete || -z $SNAPSHOT_FILE ]]; then
    return
  fi
  phase "uploading $SNAPSHOT_FILE"
  on_machine "sudo --non-interactive bash -c 'umask 077 && mkdir -p /var/lib/pulumi-kubeadm && cat >/var/lib/pulumi-kubeadm/restore.db'" 3<"$SNAPSHOT_FILE" ||
    fail "the snapshot upload failed" "see ssh's output above" "fix the reported error, then run \`pulumi up\` again"
}

main "$@" </dev/null
