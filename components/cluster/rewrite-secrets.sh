#!/usr/bin/env bash
# Makes the API servers rewrite every Secret that is not encrypted with the newest key.
: "${KEY_VERSION:?}"

readonly at_once=200

main() {
  local list secrets index
  wait_for_api
  phase "listing Secrets"
  list=$(kubectl get secrets --all-namespaces --no-headers)
  mapfile -t secrets < <(references <<<"$list")
  for ((index = 0; index < ${#secrets[@]}; index += at_once)); do
    phase "encrypting Secrets with key version $KEY_VERSION ($index of ${#secrets[@]} done)"
    rewrite "${secrets[@]:index:at_once}"
  done
}

# Converts the table from `kubectl get secrets`, which shows no secret values, into JSON object references. Secret and
# namespace names are valid DNS names, so they need no JSON escaping.
references() {
  awk 'NF {printf "{\"apiVersion\": \"v1\", \"kind\": \"Secret\", \"metadata\": {\"namespace\": \"%s\", \"name\": \"%s\"}}\n", $1, $2}'
}

# rewrite REFERENCE...: re-encrypts the given Secrets by applying an empty patch. An empty patch cannot overwrite a
# concurrent change. Ignores Secrets that were deleted in the meantime.
rewrite() {
  local output
  output=$(printf '%s\n' "$@" | kubectl patch --filename - --type merge --patch '{}' 2>&1 >/dev/null) && return
  output=$(grep --invert-match --extended-regexp '^(Error from server \(NotFound\)|Warning:)' <<<"$output") || return 0
  fail "some Secrets could not be re-encrypted: ${output:0:600}" "an admission webhook rejects the writes, or the API server does not answer" \
    "fix the reported error, then run \`pulumi up\` again"
}

main "$@" </dev/null
