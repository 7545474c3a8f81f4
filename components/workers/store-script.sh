#!/usr/bin/env bash
# Stores a script on the machine, so that it can be run later without being sent over SSH again.
: "${STORED_PATH:?}" "${STORED_TEXT:?}"

main() {
  install -d -m 0700 "${STORED_PATH%/*}"
  ensure_file "$STORED_PATH" 0600 "$STORED_TEXT"
}

main "$@" </dev/null
