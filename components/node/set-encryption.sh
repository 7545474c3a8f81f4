#!/usr/bin/env bash
# Gives the API server of this machine the keys for Secrets, and waits until it has taken them.
# It reads with all of them. It writes with that of LEAST_VERSION, unless it has come to a later one; 0 is plain text.
: "${FILE:?}" "${KEYS[@]:?}" "${LEAST_VERSION:?}"

export KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl

main() {
  local known=0 writing=0
  one_at_a_time
  if [[ -s $FILE ]]; then
    known=$(grep --count secretbox "$FILE")
    writing=$(sed --quiet '/providers:/ {n; s/.*name: key\([0-9]*\),.*/\1/p}' "$FILE")
  fi
  phase "giving its API server the keys for Secrets"
  ((known <= ${#KEYS[@]})) ||
    fail "it has the key of version $known, and encryptionKeyVersion is ${#KEYS[@]}" \
      "a change of the key was begun and taken back; Secrets may be encrypted with that key" \
      "set encryptionKeyVersion to $known, then run \`pulumi up\` again"
  install -d -m 0700 "${FILE%/*}"
  write_file "$FILE" 0600 "$(configuration $((writing > LEAST_VERSION ? writing : LEAST_VERSION)))" || true
  sync "$FILE" "${FILE%/*}"
  serves_with_file || return 0
  phase "waiting for its API server, which looks for keys once a minute"
  wait_for 300 "the API server to take the keys" has_taken_file ||
    fail "the API server has not taken the keys: ${LAST_SEEN:-it has others}" "it does not run, or cannot read $FILE" \
      "see its log, or replace this machine, then run \`pulumi up\` again"
}

# configuration VERSION: the first provider writes. Earlier keys and plain text stay readable for the restore of a snapshot.
configuration() {
  local version
  printf '%s\n' "apiVersion: apiserver.config.k8s.io/v1" "kind: EncryptionConfiguration" "resources:" \
    "  - resources: [secrets]" "    providers:"
  provider "$1"
  for ((version = ${#KEYS[@]}; version >= 0; version--)); do
    ((version == $1)) || provider "$version"
  done
}

provider() {
  if (($1 == 0)); then
    echo "      - identity: {}"
  else
    echo "      - secretbox: {keys: [{name: key$1, secret: \"${KEYS[$1 - 1]}\"}]}"
  fi
}

# Any other API server reads the file when it starts.
serves_with_file() {
  [[ -e /etc/kubernetes/pulumi-kubeadm/member ]] &&
    grep --quiet --no-messages --fixed-strings "$FILE" /etc/kubernetes/manifests/kube-apiserver.yaml
}

# Its metrics are large, so it is not asked as often as others are.
has_taken_file() {
  local sum
  sum=$(sha256sum <"$FILE")
  kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:6443 --request-timeout 30s get --raw /metrics |
    grep "^apiserver_encryption_config_controller_last_config_info.*\"sha256:${sum%% *}\"" && return
  sleep 4
  return 1
}

main "$@" </dev/null
