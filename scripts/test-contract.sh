#!/usr/bin/env bash
# Runs the contract tests, or the named test files. They need Pulumi's `command` provider plugin on PATH.
# Other arguments are passed to mocha: `--grep @ci` selects the tests that CI runs.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
[[ " $* " == *".test.ts "* ]] || set -- 'test/contract/**/*.test.ts' "$@"
# --no-config skips .mocharc.cjs, which excludes the contract tests.
# --jobs=3 is meant for a two-core computer. The extra job uses CPU time that would otherwise be idle, for example while
# the Pulumi engine waits for a test's Pulumi program.
exec npx mocha --no-config --import=tsx --require=./test/contract/support/requirePlugin.ts \
  --parallel --jobs=3 --forbid-only --timeout=10m "$@"
