#!/usr/bin/env bash
# Runs one kubectl command for a chart or manifest, with INPUT on stdin.
# SAVES_EDIT=true backs up objects that a user edited by hand: kubectl's output goes to a file instead of stdout.
: "${ARGUMENTS[@]:?}" "${INPUT?}" "${SAVES_EDIT:?}"

main() {
  # Leave error reporting to the Pulumi program.
  trap - ERR
  if [[ $SAVES_EDIT == true ]]; then
    kubectl "${ARGUMENTS[@]}" <<<"$INPUT" | save_edit "$NODE"
  elif [[ ${ARGUMENTS[0]} == api-resources ]]; then
    wait_for_api
    # `kubectl api-resources` fails if an aggregated API is down, but still lists the other APIs.
    kubectl "${ARGUMENTS[@]}" || true
  else
    kubectl "${ARGUMENTS[@]}" <<<"$INPUT"
  fi
}

main "$@" </dev/null
