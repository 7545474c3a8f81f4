#!/usr/bin/env bash
# Runs day-two e2e scenarios, which are files in test/e2e/scenarios/dayTwo, or their groups. The default scenario,
# `lifeCycle`, is short enough for CI. See --help and docs/contributing/releasing.md.
#   E2E_KILLS   `killedEngine`, `lostMembers` and `withoutNodes` kill `pulumi up`, then check that a rerun recovers.
#               E2E_KILLS selects the kills: 2 (the default) means the first two, and 4-10 means the fourth to tenth.
#               For `deadMachine`, E2E_KILLS is how often to repeat each test that kills a machine (default 1).
#   E2E_YEARS   How many years of maintenance the scenario `years` simulates (default 1). Each year includes scaling,
#               replacing a machine, an upgrade and a restore.
#   E2E_KEEP=1  Keep the machines and stack of the scenarios `adoptOwn` and `adoptKubeadm`, so that a later run can
#               continue with the tests selected by mocha's --grep.
#   E2E_KVM=1   Run virtual machines with KVM instead of emulation.
set -o errexit -o nounset -o pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
exec node --import tsx scripts/scenarios/main.ts "$@"
