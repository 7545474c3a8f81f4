#!/usr/bin/env bash
# Keeps a copy of manual edits before `pulumi up` overwrites them.

# save_edit NAME: backs up a file or Kubernetes object that was edited by hand, reading its content from stdin. Prints a
# warning, which stepWarnings.ts shows in Pulumi's output.
save_edit() {
  local copy folder=/etc/kubernetes/pulumi-kubeadm/edits
  copy=$folder/$(date --utc +%Y%m%dT%H%M%SZ)-${1//[^[:alnum:].-]/_}
  install -d -m 0700 "$folder"
  (umask 077 && cat >"$copy")
  echo "$NODE: warning: overwriting changes to $1 made since the last completed update; a copy is in $copy on $(uname -n)"
}

# Backs up each managed file that was edited by hand. Requires the functions in drift.sh.
save_edited_files() {
  local state path
  while read -r state path; do
    # shellcheck disable=SC2094 # The argument only names the copy.
    [[ $state != changed ]] || save_edit "$path" <"$path"
  done < <(changed_files)
}
