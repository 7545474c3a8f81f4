#!/usr/bin/env bash
# Encrypts an etcd snapshot and uploads it to S3.
# Usage: etcd-upload [FILE]. Without FILE, uploads all snapshots that have not been uploaded yet.
: "${TO:?}" "${FOLDER_PATH:?}" "${KEY:?}" "${reported:?}"

readonly snapshots=/var/lib/pulumi-kubeadm/etcd-snapshots
# For each uploaded snapshot, a file in $notes records the S3 destination.
readonly notes=/var/lib/pulumi-kubeadm/etcd-upload
readonly destination=$ENDPOINT$FOLDER_PATH

main() {
  local name status=0
  umask 077
  mkdir -p "$notes"
  cd "$notes" || exit
  exec 8>lock
  for name in $(newest_first "${1:-etcd-*.db}"); do
    # Release the lock after each snapshot, so that a concurrent run does not have to wait for all of these uploads.
    flock 8
    is_done "$name" || send "$name" || status=$reported
    rm --force partial
    flock --unlock 8
  done
  for name in etcd-*.db; do
    [[ -e $snapshots/$name ]] || rm --force "$name"
  done
  exit "$status"
}

newest_first() {
  find "$snapshots" -name "${1##*/}" -printf '%f\n' | sort --reverse
}

is_done() {
  [[ ! -e $snapshots/$1 || (-e $1 && $(<"$1") == "$destination") ]]
}

# send NAME: encrypts and uploads one snapshot. Exits the script on an S3 error, because the remaining uploads would
# fail too.
send() {
  local object=${1%.db}-$NODE.db.gz.enc output
  if ! seal "$snapshots/$1"; then
    echo "$1 was not sent to $TO: could not write an encrypted copy to $notes" >&2
    return 1
  fi
  if ! output=$(put_object partial "$FOLDER_PATH$object" 2>&1); then
    rm partial
    echo "$1 was not sent to $TO: $output" >&2
    exit "$reported"
  fi
  echo "$destination" >"$1"
  echo "$NODE: sent $TO/$object"
}

# seal FILE: compresses, encrypts and authenticates the file, in the format that decryptSnapshot.ts reads.
seal() {
  local tag
  gzip --fast <"$1" | openssl enc -aes-256-cbc -pbkdf2 -iter 10000 -md sha256 -pass file:<(echo "$KEY") >partial &&
    tag=$(hmac "$(printf authentication | hmac "$KEY")" <partial) &&
    bytes_of "$tag" 0 >>partial
}

main "$@" </dev/null
