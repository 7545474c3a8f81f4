#!/usr/bin/env bash
# Checks that this commit can be released, writes tarball and notes to dist/, and prints the commands that publish them.
set -o errexit -o nounset -o pipefail
scripts=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/run-program.sh
source "$scripts/run-program.sh"

"$scripts/install-node-modules.sh"
run_program scripts/release/main.ts "$@"
