#!/usr/bin/env bash
# Runs the contract tests, or those files of them that are named, against the command plugin that is on PATH.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install-node-modules.sh
[[ " $* " == *".test.ts "* ]] || set -- 'test/contract/**/*.test.ts' "$@"
# Without the project's configuration, which leaves these tests out of `npm test`.
exec npx mocha --no-config --import=tsx --require=./test/contract/support/requirePlugin.ts \
  --parallel --jobs=2 --forbid-only --timeout=10m "$@"
