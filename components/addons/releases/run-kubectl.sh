#!/usr/bin/env bash
# Runs kubectl with ARGUMENTS, and with INPUT on stdin, to install or remove an addon.
: "${ARGUMENTS[@]:?}" "${INPUT?}" "${SAVES_EDIT:?}"

main() {
  # Turn off the shared error handler, because the Pulumi program reports kubectl's errors itself.
  trap - ERR
  if [[ $SAVES_EDIT == true ]]; then
    # Save the output of `kubectl get` as a backup, before manually edited objects are overwritten.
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
