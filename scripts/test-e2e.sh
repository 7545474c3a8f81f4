#!/usr/bin/env bash
# Installs any missing software, then runs the tests in test/contract and the end-to-end tests on clusters in Docker.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/runners.sh
source "$(dirname "${BASH_SOURCE[0]}")/runners.sh"

"${prepare[@]}" --plugins-on-path -- scripts/test-contract.sh
exec "${prepare[@]}" -- "${mocha[@]}" test/e2e/cluster.test.ts
