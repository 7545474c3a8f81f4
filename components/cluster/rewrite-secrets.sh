#!/usr/bin/env bash
# Has the API servers write each Secret again that is not encrypted with the newest key.
: "${KEY_VERSION:?}"

readonly at_once=200

main() {
  local list secrets index
  wait_for_api
  phase "looking for its Secrets"
  list=$(kubectl get secrets --all-namespaces --no-headers)
  mapfile -t secrets < <(references <<<"$list")
  for ((index = 0; index < ${#secrets[@]}; index += at_once)); do
    phase "encrypting Secrets with key $KEY_VERSION, $index of ${#secrets[@]} done"
    rewrite "${secrets[@]:index:at_once}"
  done
}

# Of kubectl's table, which has nothing that a Secret holds. Names are those of DNS.
references() {
  awk 'NF {printf "{\"apiVersion\": \"v1\", \"kind\": \"Secret\", \"metadata\": {\"namespace\": \"%s\", \"name\": \"%s\"}}\n", $1, $2}'
}

# rewrite REFERENCE...: an empty patch overwrites nobody's change. A Secret may have gone meanwhile.
rewrite() {
  local words
  words=$(printf '%s\n' "$@" | kubectl patch --filename - --type merge --patch '{}' 2>&1 >/dev/null) && return
  words=$(grep --invert-match --extended-regexp '^(Error from server \(NotFound\)|Warning:)' <<<"$words") || return 0
  fail "not all Secrets were written again: ${words:0:600}" "an admission webhook refuses them, or the API server does not answer" \
    "put right what it says, then run \`pulumi up\` again"
}

main "$@" </dev/null
