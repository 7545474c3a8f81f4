#!/usr/bin/env bash
# Runs the contract tests, or the named test files. They need Pulumi's `command` provider plugin on PATH.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ " $* " == *".test.ts "* ]] || set -- 'test/contract/**/*.test.ts' "$@"
# --no-config skips .mocharc.cjs, which excludes the contract tests. A third job keeps two cores busy while an engine
# waits for its program, and while the longest file finishes.
exec npx mocha --no-config --import=tsx --require=./test/contract/support/requirePlugin.ts \
  --parallel --jobs=3 --forbid-only --timeout=10m "$@"
