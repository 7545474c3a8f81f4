#!/usr/bin/env bash
# Writes the Secrets encryption keys on a control plane, and waits until its API server has loaded them.
# KEYS lists all keys, starting with version 1. The API server can decrypt with any of them.
# The API server encrypts with key LEAST_VERSION (0 means no encryption), unless it already uses a newer key.
: "${FILE:?}" "${KEYS[@]:?}" "${LEAST_VERSION:?}"

export KUBECACHEDIR=/var/lib/pulumi-kubeadm/kubectl

main() {
  local known=0 writing=0
  one_at_a_time
  if [[ -s $FILE ]]; then
    known=$(grep --count secretbox "$FILE")
    writing=$(sed --quiet '/providers:/ {n; s/.*name: key\([0-9]*\),.*/\1/p}' "$FILE")
  fi
  phase "writing the encryption keys for Secrets"
  ((known <= ${#KEYS[@]})) ||
    fail "the machine already has key version $known, but encryptionKeyVersion is ${#KEYS[@]}" \
      "a key rotation was started and then reverted; Secrets may be encrypted with that key" \
      "set encryptionKeyVersion to $known, then run \`pulumi up\` again"
  refuse_other_keys "$known"
  install -d -m 0700 "${FILE%/*}"
  ensure_file "$FILE" 0600 "$(configuration $((writing > LEAST_VERSION ? writing : LEAST_VERSION)))"
  sync "$FILE" "${FILE%/*}"
  api_server_uses_file || return 0
  phase "waiting for the API server, which reloads keys once a minute"
  wait_for 300 "the API server to load the keys" api_server_loaded_file ||
    fail "the API server has not loaded the encryption keys: ${LAST_SEEN:-it still uses the old ones}" "the API server is not running, or cannot read $FILE" \
      "see the API server's log, or replace this machine, then run \`pulumi up\` again"
}

# refuse_other_keys COUNT: fails if the first COUNT keys in the machine's EncryptionConfiguration differ from the keys
# that Pulumi passed in. Overwriting a key could make Secrets unreadable.
refuse_other_keys() {
  local version
  for ((version = 1; version <= $1; version++)); do
    [[ $(<"$FILE") == *"$(provider "$version")"* ]] ||
      fail "the machine has a different encryption key for version $version, and Secrets may be encrypted with it" \
        "$FILE was edited, or another Pulumi state wrote it" "use the Pulumi state that wrote the key; if no Secret needs it, delete the file"
  done
}

# configuration VERSION: prints an EncryptionConfiguration that encrypts with key VERSION. Secrets that use another key
# or are unencrypted stay readable, so that old snapshots can be restored.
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

# Whether this node has joined and its API server manifest refers to the EncryptionConfiguration file.
api_server_uses_file() {
  [[ -e /etc/kubernetes/pulumi-kubeadm/member ]] &&
    grep --quiet --no-messages --fixed-strings "$FILE" /etc/kubernetes/manifests/kube-apiserver.yaml
}

# Whether the API server has loaded the current EncryptionConfiguration. If not, sleeps to slow down the caller's
# polling, because each check downloads the large /metrics response.
api_server_loaded_file() {
  local sum
  sum=$(sha256sum <"$FILE")
  kubectl --kubeconfig /etc/kubernetes/admin.conf --server https://127.0.0.1:6443 --request-timeout 30s get --raw /metrics |
    grep "^apiserver_encryption_config_controller_last_config_info.*\"sha256:${sum%% *}\"" && return
  sleep 4
  return 1
}

main "$@" </dev/null
