#!/usr/bin/env bash
# Takes the cluster of Pulumi.staging.yaml through its whole life on AWS, and destroys it. It costs money. With --clean: destroys
# what a run left whose computer went down.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/test-aws/account.sh
source "$(dirname "${BASH_SOURCE[0]}")/test-aws/account.sh"

main() {
  [[ $* == ?(--clean) ]] || need "no argument but --clean; $* is not known"
  cd "$project"
  # The first version of AWS's CLI reads only the second one.
  export AWS_REGION=${AWS_REGION:-${AWS_DEFAULT_REGION:-eu-central-1}}
  export AWS_DEFAULT_REGION=$AWS_REGION
  mkdir -p "$RUN"
  exec 9>"$RUN/lock"
  flock --nonblock 9 || need "that the run ends which still works or cleans up; see $RUN/log"
  if [[ -e $RUN/unfinished ]]; then
    clean_up
    (($# > 0)) || need "another npm run test:aws, since this one has only cleaned up after the last"
  elif (($# > 0)); then
    echo "no run from this folder is unfinished"
  else
    begin
  fi
}

begin() {
  say_cost
  may_begin
  take_account
  await_keeper
  if [[ ! -e $RUN/status ]]; then
    exec 9>"$RUN/lock"
    flock 9
    [[ ! -e $RUN/unfinished ]] || clean_up
    exit 1
  fi
  exit "$(<"$RUN/status")"
}

say_cost() {
  echo "This makes up to 8 small instances, a NAT gateway and a load balancer in $AWS_REGION, for about 0.50 US dollars an hour"
  echo "(prices of eu-central-1, docs/aws.md#cost). Expect 2 hours and 1 to 2 dollars; after 4 hours it gives up and cleans up."
}

may_begin() {
  local missing=() program
  [[ ${TEST_AWS_CONFIRM:-} == "make and destroy" ]] ||
    missing+=("TEST_AWS_CONFIRM=\"make and destroy\", since this makes machines on AWS that cost money")
  [[ ${TEST_AWS_CIDR:-} =~ ^[0-9.]+/[0-9]+$ ]] || missing+=("TEST_AWS_CIDR, this computer's address as AWS sees it, for example 203.0.113.7/32")
  [[ -n ${AWS_PROFILE:-}${AWS_ACCESS_KEY_ID:-}${AWS_WEB_IDENTITY_TOKEN_FILE:-} ]] ||
    missing+=("credentials of AWS: AWS_PROFILE, AWS_ACCESS_KEY_ID or AWS_WEB_IDENTITY_TOKEN_FILE")
  for program in aws kubectl; do
    command -v "$program" >/dev/null || missing+=("$program on PATH")
  done
  [[ ! -e $STATE ]] || missing+=("that $STATE is gone; an earlier run left a cluster: run PULUMI_STACK=awstest npm stop")
  ((${#missing[@]} == 0)) || need "${missing[@]}"
}

need() {
  printf 'needed, and nothing was made: %s\n' "$@" >&2
  exit 2
}

own_account() {
  ask_aws Account sts get-caller-identity || need "credentials that AWS takes"
}

# All that has the tag from here on is taken for this run's.
take_account() {
  local account left
  account=$(own_account)
  left=$(leftovers) || need "permission to list what has a tag; see AWS's words above"
  [[ -z $left ]] || need "that nothing has the tag pulumi-kubeadm: $STACK, as these of another run do: ${left//$'\n'/ }"
  sed --expression "s#203.0.113.7/32#$TEST_AWS_CIDR#" --expression "s#eu-central-1#$AWS_REGION#g" Pulumi.staging.yaml >"$STACK_FILE"
  echo "  pulumi-kubeadm:awsAddons: [cloud-controller, ebs-csi]" >>"$STACK_FILE"
  rm --force "$RUN/report.md"
  : >"$RUN/log"
  echo "$account $AWS_REGION" >"$RUN/unfinished"
}

# In another account or region all would seem to be gone.
clean_up() {
  local account
  read -r account AWS_REGION <"$RUN/unfinished"
  AWS_DEFAULT_REGION=$AWS_REGION
  [[ $(own_account) == "$account" ]] || need "credentials of account $account, in which the last run has not cleaned up"
  await_keeper --clean
  [[ ! -e $RUN/unfinished ]] || exit 1
}

# Hands the run's lock to the keeper, and shows its log until that is free. The keeper sees by the lock `awaited` that this
# command was interrupted or has died.
await_keeper() {
  local from
  from=$(($(wc --bytes <"$RUN/log") + 1))
  rm --force "$RUN/status"
  exec 8>"$RUN/awaited"
  flock 8
  trap 'flock --unlock 8; echo "cleaning up, which goes on even if this terminal is closed"' INT
  setsid --fork "$scripts/test-aws/keeper.sh" "$@" </dev/null &>>"$RUN/log" 8>&-
  exec 9>&-
  flock "$RUN/lock" true 8>&- &
  tail --bytes "+$from" --follow --sleep-interval 0.2 --pid $! "$RUN/log" 8>&- &
  until wait; do :; done
}

main "$@"
