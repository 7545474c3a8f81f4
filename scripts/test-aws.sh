#!/usr/bin/env bash
# Creates, changes and destroys an AWS cluster based on Pulumi.staging.yaml.
# This costs money. With --clean, only destroys what an earlier run left behind, for example after a crash.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/test-aws/account.sh
source "$(dirname "${BASH_SOURCE[0]}")/test-aws/account.sh"

main() {
  [[ $* == ?(--clean) ]] || refuse "unknown argument $*; the only option is --clean"
  # Version 1 of the AWS CLI reads only AWS_DEFAULT_REGION.
  export AWS_REGION=${AWS_REGION:-${AWS_DEFAULT_REGION:-eu-central-1}}
  export AWS_DEFAULT_REGION=$AWS_REGION
  mkdir -p "$RUN"
  exec 9>"$RUN/lock"
  flock --nonblock 9 || refuse "another run is still testing or cleaning up; see $RUN/log"
  if [[ -e $RUN/unfinished ]]; then
    clean_up
    (($# > 0)) ||
      refuse "this run only deleted the previous test's leftovers; to start a new test, run npm run test:aws again"
  elif (($# > 0)); then
    echo "nothing to clean up: all test runs from this folder have finished"
  else
    begin
  fi
}

begin() {
  print_cost
  check_requirements
  claim_account
  await_keeper
  if [[ ! -e $RUN/status ]]; then
    exec 9>"$RUN/lock"
    flock 9
    [[ ! -e $RUN/unfinished ]] || clean_up
    exit 1
  fi
  exit "$(<"$RUN/status")"
}

print_cost() {
  echo "This creates up to 8 small instances, a NAT gateway and a load balancer in $AWS_REGION, for about 0.50 US dollars an hour"
  echo "(at eu-central-1 prices; see docs/aws.md#cost). The test takes about 2 hours and costs 1 to 2 dollars; after 4 hours it gives up and cleans up."
}

check_requirements() {
  local missing=() program
  [[ ${TEST_AWS_CONFIRM:-} == "make and destroy" ]] ||
    missing+=("set TEST_AWS_CONFIRM=\"make and destroy\", since this creates machines on AWS that cost money")
  [[ ${TEST_AWS_CIDR:-} =~ ^[0-9.]+/[0-9]+$ ]] || missing+=("set TEST_AWS_CIDR to this computer's address as AWS sees it, for example 203.0.113.7/32")
  [[ -n ${AWS_PROFILE:-}${AWS_ACCESS_KEY_ID:-}${AWS_WEB_IDENTITY_TOKEN_FILE:-} ]] ||
    missing+=("AWS credentials are missing; set AWS_PROFILE, AWS_ACCESS_KEY_ID or AWS_WEB_IDENTITY_TOKEN_FILE")
  for program in aws kubectl; do
    command -v "$program" >/dev/null || missing+=("$program is not on PATH")
  done
  [[ ! -e $STATE ]] || missing+=("an earlier run left a cluster in $STATE; run PULUMI_STACK=awstest npm stop")
  ((${#missing[@]} == 0)) || refuse "${missing[@]}"
}

refuse() {
  printf 'nothing was created: %s\n' "$@" >&2
  exit 2
}

own_account() {
  query_aws Account sts get-caller-identity || refuse "AWS does not accept the credentials"
}

# Checks that no AWS resource has the test stack's tag yet, then records that a run has started. From then on, every
# resource with that tag is assumed to belong to this run.
claim_account() {
  local account left
  account=$(own_account)
  left=$(leftovers) || refuse "permission to list tagged resources is required; see AWS's error above"
  [[ -z $left ]] || refuse "resources of another run still exist (tag pulumi-kubeadm=$STACK): ${left//$'\n'/ }"
  stack_data stack-file "$TEST_AWS_CIDR" "$AWS_REGION" >"$STACK_FILE"
  rm --force "$RUN/report.md"
  : >"$RUN/log"
  echo "$account $AWS_REGION" >"$RUN/unfinished"
}

# Destroys what the last run left behind, using that run's AWS account and region. In any other account or region, the
# cleanup would find nothing and wrongly report success.
clean_up() {
  local account
  read -r account AWS_REGION <"$RUN/unfinished"
  AWS_DEFAULT_REGION=$AWS_REGION
  [[ $(own_account) == "$account" ]] || refuse "the last run has not been cleaned up; to clean it up, rerun with credentials of account $account"
  await_keeper --clean
  [[ ! -e $RUN/unfinished ]] || exit 1
}

# Starts keeper.sh, which runs the test and the cleanup in the background. Prints its log until it exits.
await_keeper() {
  local from
  from=$(($(wc --bytes <"$RUN/log") + 1))
  rm --force "$RUN/status"
  # Hold a lock while waiting. Interrupting or killing this script frees the lock, which tells keeper.sh to stop the
  # test and clean up.
  exec 8>"$RUN/awaited"
  flock 8
  trap 'flock --unlock 8; echo "cleaning up; the cleanup continues even if this terminal is closed"' INT
  setsid --fork scripts/test-aws/keeper.sh "$@" </dev/null &>>"$RUN/log" 8>&-
  exec 9>&-
  flock "$RUN/lock" true 8>&- &
  tail --bytes "+$from" --follow --sleep-interval 0.2 --pid $! "$RUN/log" 8>&- &
  until wait; do :; done
}

main "$@"
