#!/usr/bin/env bash
# Downloads charts and manifests, and verifies their checksums.
: "${PINS[@]-}"

# get_pinned INDEX: downloads a chart or manifest, verifies it against the checksum PINS[INDEX], and prints its path.
# The download helper `get` is not enough: with a mirror, it checks the file only against the mirror's SHA256SUMS.
get_pinned() {
  local file seen
  file=$(get "addon-$1") || exit
  seen=$(sha256 "$file")
  [[ $seen == "${PINS[$1]:-$seen}" ]] ||
    fail "$(download "addon-$1") has checksum $seen, not ${PINS[$1]}" "the mirror has another version of the file" \
      "correct sha256, or replace the file in the mirror"
  echo "$file"
}
