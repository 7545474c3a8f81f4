#!/usr/bin/env bash
# Sourced by the scripts that build test systems from Debian's packages. Sets `project` and `CACHE`.

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=scripts/cache.sh
source "$project/scripts/cache.sh"
# shellcheck source=scripts/progress.sh
source "$project/scripts/progress.sh"

# bootstrap_debian ARGUMENT...: runs mmdebstrap with this computer's apt settings for the age of package lists, which
# matter with a snapshot of the archive.
bootstrap_debian() {
  local settings
  mapfile -t settings < <(apt-config dump Acquire::Check-Valid-Until Acquire::Check-Date)
  "$project/scripts/install-packages.sh" mmdebstrap
  mmdebstrap --quiet "${settings[@]/#/--aptopt=}" "$@" >&2
}
