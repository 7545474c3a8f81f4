#!/usr/bin/env bash
# Checks everything that needs no cluster: types, lint, format, scripts, and all hermetic tests.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/install-packages.sh shellcheck
scripts/install-node-modules.sh

npx tsc --noEmit
scripts/check-examples.sh
npx eslint .
npx prettier --check .
git ls-files '*.sh' .ci/run | xargs shellcheck --external-sources
npm test
npm run test:machines
npm run test:commands
