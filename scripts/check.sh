#!/usr/bin/env bash
# Runs every check that needs no cluster: types, lint, format, scripts, and all hermetic tests.
# --static leaves out the tests.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install-packages.sh shellcheck

# Each check uses one core. ESLint is the slowest, so it runs in the background.
npx eslint . &
eslint=$!
trap 'wait' EXIT
npx tsc --noEmit
scripts/check-examples.sh
npx prettier --check .
git ls-files '*.sh' .ci/run | xargs shellcheck --external-sources
wait "$eslint"
[[ ${1-} != --static ]] || exit 0
npm test
npm run test:machines
npm run test:commands
