#!/usr/bin/env bash
# Runs the named day-two e2e scenarios, which are files in test/e2e/scenarios/dayTwo.
# It first prepares this computer as `npm start` does. The default scenario, `lifeCycle`, is short enough for CI.
# --all runs every scenario that has not passed with the current source files; see docs/releasing.md.
#   E2E_KILLS   `killedEngine`, `lostMembers` and `withoutNodes` kill `pulumi up`, then check that a rerun recovers.
#               E2E_KILLS selects the kills: 2 (the default) means the first two, and 4-10 means the fourth to tenth.
#               For `deadMachine`, E2E_KILLS is how often to repeat each test that kills a machine (default 1).
#   E2E_YEARS   How many years of maintenance the scenario `years` simulates (default 1). Each year includes scaling,
#               replacing a machine, an upgrade and a restore.
#   E2E_KEEP=1  Keep the machines and stack of the scenarios `adoptOwn` and `adoptKubeadm`, so that a later run can
#               continue with the tests selected by mocha's --grep.
#   E2E_KVM=1   Run virtual machines with KVM instead of emulation.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/runners.sh
source "$(dirname "${BASH_SOURCE[0]}")/runners.sh"

readonly folder=test/e2e/scenarios/dayTwo

main() {
  local argument scenarios=() versions
  for argument in "$@"; do
    case $argument in
    --online | --offline) ;;
    --all) exec node --import tsx scripts/scenarios/main.ts "$@" ;;
    *) scenarios+=("$argument") ;;
    esac
  done
  ((${#scenarios[@]} > 0)) || scenarios=(lifeCycle)
  for argument in "${scenarios[@]}"; do
    if [[ ! -f $folder/$argument.ts ]]; then
      echo "unknown scenario $argument; to list the scenarios, run npm run test:day2 -- --all --list" >&2
      exit 2
    fi
  done
  scenarios=("${scenarios[@]/#/$folder/}")
  scenarios=("${scenarios[@]/%/.ts}")
  mapfile -t versions < <(sed --quiet 's/^const \(from\|next\) = "\(.*\)";/\2/p' "${scenarios[@]}" | sort --unique)
  ((${#versions[@]} == 0)) || prepare+=(--kubernetes "${versions[@]}")
  exec "${prepare[@]}" -- "${mocha[@]}" "${scenarios[@]}"
}

main "$@"
