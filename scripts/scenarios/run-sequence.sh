#!/usr/bin/env bash
# Runs the named scenarios in one mocha process, so that they can share a cluster. It first prepares this computer as
# `npm start` does, also for the Kubernetes versions that the scenarios declare as `from` or `next`.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/runners.sh
source "$(dirname "${BASH_SOURCE[0]}")/../runners.sh"

main() {
  local argument files=() versions
  for argument in "$@"; do
    [[ $argument == --* ]] || files+=("test/e2e/scenarios/dayTwo/$argument.ts")
  done
  mapfile -t versions < <(sed --quiet 's/^const \(from\|next\) = "\(.*\)";/\2/p' "${files[@]}" | sort --unique)
  ((${#versions[@]} == 0)) || prepare+=(--kubernetes "${versions[@]}")
  exec "${prepare[@]}" -- "${mocha[@]}" "${files[@]}"
}

main "$@"
