#!/usr/bin/env bash
# Downloads charts and manifests, and verifies their checksums.
: "${PINS[@]-}"

# get_pinned INDEX: downloads a chart or manifest, verifies it against the checksum PINS[INDEX], and prints its path.
# The download helper `get` is not enough: it does not compare files from a mirror with that checksum.
get_pinned() {
  local file seen
  file=$(get "addon-$1") || exit
  seen=$(sha256 "$file")
  [[ $seen == "${PINS[$1]:-$seen}" ]] ||
    fail "$(download "addon-$1") has checksum $seen, not ${PINS[$1]}" "the mirror has another version of the file" \
      "correct sha256, or replace the file in the mirror"
  echo "$file"
}
