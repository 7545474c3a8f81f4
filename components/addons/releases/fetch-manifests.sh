#!/usr/bin/env bash
# Downloads manifests, and prints each on one line, gzipped and base64-encoded.

main() {
  local index file
  one_at_a_time >&2
  phase "downloading manifests" >&2
  for index in "${!PINS[@]}"; do
    file=$(get_pinned "$index")
    echo "manifest $(gzip <"$file" | base64 --wrap 0)"
  done
}

main "$@" </dev/null
