#!/usr/bin/env bash
# Runs the contract tests, or the named test files. They need Pulumi's `command` provider plugin on PATH.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ " $* " == *".test.ts "* ]] || set -- 'test/contract/**/*.test.ts' "$@"
# --no-config skips .mocharc.cjs, which excludes the contract tests.
exec npx mocha --no-config --import=tsx --require=./test/contract/support/requirePlugin.ts \
  --parallel --jobs=2 --forbid-only --timeout=10m "$@"
