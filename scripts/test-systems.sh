#!/usr/bin/env bash
# Installs any missing software, then runs tests in root file systems of newer Debian releases; see test/systems.ts.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/runners.sh
source "$(dirname "${BASH_SOURCE[0]}")/runners.sh"

exec "${prepare[@]}" --plugins-on-path -- node --import tsx test/systems.ts "$@"
