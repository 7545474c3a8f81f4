#!/usr/bin/env bash
# Takes a snapshot of etcd on a machine with a healthy member and fetches it to .state/<stack>/backups, checked. With --list:
# what is there; with one of these: fetches it; with --prove [SNAPSHOT] [kubectl ARGUMENT...]: restores it on trial.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/machines.sh"

readonly backups=$STATE/backups
readonly on_machines=/var/lib/pulumi-kubeadm/etcd-snapshots
readonly take=/usr/local/lib/pulumi-kubeadm/etcd-snapshot
readonly upload=/usr/local/lib/pulumi-kubeadm/etcd-upload
# A member tells it by itself. The sudo of some systems leaves out the folder of etcdctl.
readonly print_revision="PATH=/usr/local/bin:\$PATH; set -o allexport -o pipefail; source $take.conf
  etcdctl endpoint status --write-out fields | sed --quiet 's/^\"Revision\" : //p' | grep ."

main() {
  local outputs members bucket
  use_cluster
  # Another computer may have replaced machines since this one last wrote their keys.
  if ! outputs=$(write_files) || ! members=$(printf %s "$outputs" | machines_of etcd); then
    refuse "which machines have a member of etcd could not be read from the stack's outputs; see above"
  fi
  cd "$project"
  bucket=$(output etcdSnapshotsBucket.to)
  case ${1:-} in
  "") back_up ;;
  --list) list ;;
  --prove) prove "${@:2}" ;;
  *) fetch_named "$1" ;;
  esac
}

output() {
  printf %s "$outputs" | output_of "$1"
}

# in_s3 [URL]: lists the snapshots there, or fetches one.
in_s3() {
  "$scripts/install-node-modules.sh" >&2
  printf %s "$outputs" | node --import tsx backup/main.ts "$STACK" "$@"
}

# Where snapshots go to S3, the newest there is the one that outlives the machines.
prove() {
  local name="" file
  [[ ${1:-kubectl} == kubectl ]] || { name=$1 && shift; }
  [[ ${1:-kubectl} == kubectl ]] || refuse "$1 is not known; use npm run backup -- --prove [SNAPSHOT] [kubectl ARGUMENT...]"
  [[ -n $name ]] || name=$(if [[ -n $bucket ]]; then in_s3; else list; fi | newest)
  [[ -n $name ]] || refuse "there is no snapshot${bucket:+ in $bucket}; npm run backup takes one"
  file=$name
  [[ -f $file ]] || file=$(fetch_named "$name")
  echo "restoring $name on trial"
  backup/prove.sh "$file" "$(output facts.kubernetesVersion)" "$(output facts.serviceSubnet)" "${@:2}"
}

# Of the lines of a list, the first snapshot with the latest time in its name.
newest() {
  awk '{ name = $2; sub(/.*\//, "", name) } name ~ /^etcd-[0-9]+T/ && name > latest { latest = name; found = $2 } END { print found }'
}

fetch_named() {
  case $1 in
  s3://*) in_s3 "$1" ;;
  *:"$on_machines"/etcd-*.db) fetch_listed "${1%%:*}" "${1#*:}" ;;
  *) refuse "$1 is not known; use npm run backup, npm run backup -- --prove, npm run backup -- --list, or what that names on a machine or in S3" ;;
  esac
}

# on_member LOGIN COMMAND...: prints what the command does, and not what the login shell does before it.
on_member() {
  local login=$1 begins="output of npm run backup" line
  shift
  on_machine "$login" "echo; echo '$begins'; $*" | {
    while IFS= read -r line && [[ $line != "$begins" ]]; do :; done
    cat
  }
}

# What a member knows that has lost touch with the others may be old, and is taken only where no other one answers.
back_up() {
  local taken name login path
  if ! taken=$(take_snapshot current); then
    echo "no member of etcd has a majority with it; taking what the newest of them knows" >&2
    if ! members=$(newest_first | grep .) || ! taken=$(take_snapshot); then
      refuse "no member of etcd could take a snapshot; see above what each said"
    fi
  fi
  read -r name login path <<<"$taken"
  fetch "$name" "$login" "$path"
  [[ -z $bucket ]] || on_member "$login" sudo --non-interactive "$upload" "$path" </dev/null >&2 ||
    refuse "the snapshot is on this computer, and not in $bucket"
}

# The members that answer, first the one with the latest revision.
newest_first() {
  local name login revision
  while read -r name login; do
    revision=$(on_member "$login" sudo --non-interactive bash -s <<<"$print_revision") || continue
    echo "$revision $name $login"
  done <<<"$members" | sort --numeric-sort --reverse | cut -d' ' -f2-
}

# take_snapshot [current]: prints name and login of the machine that took one, and its path there.
take_snapshot() {
  local name login path
  while read -r name login; do
    echo "$name: taking a snapshot of etcd" >&2
    # ssh would read the list.
    if path=$(on_member "$login" sudo --non-interactive "$take" manual "$@" </dev/null); then
      echo "$name $login $path"
      return
    fi
  done <<<"$members"
  return 1
}

# fetch_listed MACHINE PATH
fetch_listed() {
  local name login
  while read -r name login; do
    if [[ $name == "$1" ]]; then
      fetch "$name" "$login" "$2"
      return
    fi
  done <<<"$members"
  refuse "there is no member of etcd on $1"
}

# fetch NAME LOGIN PATH: what does not have its checksum is thrown away, and nothing takes the place of what is here before it is
# checked.
fetch() {
  local name=$1 login=$2 path=$3 file
  file=$backups/${path##*/}
  umask 077
  install --directory --mode 0700 "$backups"
  partial=$(mktemp --directory "$backups/partial.XXXXXX")
  trap 'rm --recursive --force "$partial"' EXIT
  on_member "$login" sudo --non-interactive cat "$path.sha256" </dev/null >"$partial/sha256"
  on_member "$login" sudo --non-interactive cat "$path" </dev/null >"$partial/snapshot"
  if [[ $(sha256sum "$partial/snapshot" | cut -d' ' -f1) != "$(cut -d' ' -f1 "$partial/sha256")" ]]; then
    refuse "$path of $name arrived with another checksum; run npm run backup again"
  fi
  mv "$partial/sha256" "$file.sha256"
  mv "$partial/snapshot" "$file"
  echo "${file#"$project"/}"
}

# Size and path of each snapshot: those here, those on each machine with a member, and those in S3.
list() {
  local name login
  find "$backups" -name "*.db" -printf "%10s  ${backups#"$project"/}/%P\n" 2>/dev/null | sort --key 2 || true
  while read -r name login; do
    on_member "$login" sudo --non-interactive find "$on_machines" -name "'*.db'" -printf "'%10s  $name:%p\n'" </dev/null | sort --key 2 ||
      echo "            $name does not answer"
  done <<<"$members"
  [[ -z $bucket ]] || in_s3
}

main "$@"
