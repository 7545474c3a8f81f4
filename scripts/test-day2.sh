#!/usr/bin/env bash
# Prepares this computer as `npm start` does, then runs scenarios of a cluster's day two: those that are named, as files of
# test/e2e/scenarios/dayTwo are, with --all every one, else the one for which a run of all checks has time on a slow machine.
# E2E_KILLS is at how many moments of a change an engine is killed, each in a change of its own: 2, up to 10, or 4-10 for the
# fourth and those after it. An upgrade has all ten in one. E2E_YEARS is how often `years` goes through all of its changes.
# E2E_KVM=1 has virtual machines use KVM instead of emulation. `cilium` is not one of --all: it takes E2E_CILIUM, a folder with
# Helm and the chart as `npm run mirror` fills it.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/prepare.sh"
# shellcheck source=scripts/scenarios.sh
source "$scripts/scenarios.sh"

readonly folder=test/e2e/scenarios/dayTwo
readonly all=(replace replaceMore workerPools endedToken hosts hostsEtcd hostsVirtualAddress reconfigure review renewal hardening reboot withoutNodes status scale fiveControlPlanes firstFormat registryCa closedNetwork killedEngine lostMachine deadMachine workload twoLoadBalancers withoutRoutes restore upgrade externalEtcd scaleEtcd lostMembers restoreEtcd s3 userData testAws ownNetwork app ownProgram newProject cloudInit virtualMachine online years)

main() {
  local argument flags=() scenarios=() versions
  for argument in "$@"; do
    case $argument in
    --online | --offline) flags+=("$argument") ;;
    --all) scenarios=("${all[@]}") ;;
    *) scenarios+=("$argument") ;;
    esac
  done
  ((${#scenarios[@]} > 0)) || scenarios=(replace)
  cd "$project"
  prepare "${flags[@]}"
  scenarios=("${scenarios[@]/#/$folder/}")
  scenarios=("${scenarios[@]/%/.ts}")
  mapfile -t versions < <(sed --quiet 's/^const from = "\(.*\)";/\1/p' "${scenarios[@]}" | sort --unique)
  ((${#versions[@]} == 0)) || prepare_machines "${versions[@]}"
  run_scenarios "${scenarios[@]}"
}

main "$@"
