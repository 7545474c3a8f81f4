#!/usr/bin/env bash
# Checks that this commit can be released, and writes the tarball and release notes to dist/.
# Prints the commands that publish the release.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
exec node --import tsx scripts/release/main.ts "$@"
