#!/usr/bin/env bash
# Prepares this computer as `npm start` does, then runs the named day-two scenarios (files in
# test/e2e/scenarios/dayTwo). The default, `lifeCycle`, fits into a CI run on a slow machine. --all runs every scenario
# that has not passed with the current source files; see docs/releasing.md.
#   E2E_KILLS   selects the points at which the tests kill `pulumi up`. There are ten, each tested in a separate run.
#               E2E_KILLS=2 (the default) tests the first two, and E2E_KILLS=4-10 tests points 4 to 10.
#               The upgrade test uses all ten points during a single upgrade.
#               In the scenario `deadMachine`, E2E_KILLS is the number of times each machine is killed (default 1).
#   E2E_YEARS   how many times the scenario `years` repeats its changes.
#   E2E_KEEP=1  `adoptOwn` and `adoptKubeadm` keep their machines and stack, so that mocha's --grep can resume them.
#   E2E_KVM=1   virtual machines use KVM instead of emulation.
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
