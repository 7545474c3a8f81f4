#!/usr/bin/env bash
# Drift detection: records checksums of the managed files on a machine, and lists those that have changed since.

record_file=/etc/kubernetes/pulumi-kubeadm/files.sha256

# record_files PATH...: records the checksums of these files, replacing all earlier checksums.
record_files() {
  local sums
  sums=$(sha256sum -- "$@" | LC_ALL=C sort --key 2 --unique)
  is_recorded && [[ $(<"$record_file") == "$sums" ]] && return
  put_file "$record_file" 0600 "$sums"
}

is_recorded() {
  [[ -e $record_file ]]
}

# Lists the files that no longer match their recorded checksums. Each line is "changed<TAB>PATH" or "missing<TAB>PATH".
changed_files() {
  (LC_ALL=C sha256sum --check --quiet "$record_file" 2>/dev/null || true) |
    sed --quiet --expression $'s/^\\(.*\\): FAILED open or read$/missing\t\\1/p' --expression $'s/^\\(.*\\): FAILED$/changed\t\\1/p'
}

# Prints the path of each file that has a recorded checksum.
recorded_files() {
  cut --characters 67- "$record_file"
}
