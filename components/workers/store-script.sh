#!/usr/bin/env bash
# Stores a script on the machine, so that later steps need to send only their own variables.
: "${STORED_PATH:?}" "${STORED_TEXT:?}"

main() {
  install -d -m 0700 "${STORED_PATH%/*}"
  write_file "$STORED_PATH" 0600 "$STORED_TEXT" || true
}

main "$@" </dev/null
