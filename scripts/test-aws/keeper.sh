#!/usr/bin/env bash
# The background process of `npm run test:aws`: runs the test, destroys everything, and writes the report.
# It keeps running if the terminal is closed. With --clean, it only cleans up after an earlier run.
set -o nounset -o pipefail
# shellcheck source=scripts/test-aws/account.sh
source "$(dirname "${BASH_SOURCE[0]}")/account.sh"
# shellcheck source=scripts/test-aws/report.sh
source scripts/test-aws/report.sh

readonly limit_seconds=$((4 * 3600))

main() {
  local status=0 left
  echo $$ >"$RUN/keeper"
  [[ ${1:-} == --clean ]] || run_phases || status=1
  stop_phases
  echo "== destroy: destroying the cluster, then checking that nothing with the tag pulumi-kubeadm=$STACK is left"
  if destroy; then
    echo "   passed: destroy: nothing with the tag pulumi-kubeadm=$STACK is left"
    rm --force "$RUN/unfinished" "$STACK_FILE"
  else
    status=1
    echo "   FAILED: destroy"
    printf 'NOT DESTROYED: this may keep costing money in %s:\n%s\n' "$AWS_REGION" "${left:=the stack $STACK}"
    echo "run npm run test:aws -- --clean until it succeeds; if that does not remove a resource listed above, delete it in the AWS console"
  fi
  report "$left" >"$RUN/report.md"
  echo "wrote the report, with AWS account numbers removed, to ${RUN#"$project"/}/report.md"
  echo "$status" >"$RUN/status"
}

# Runs phases.sh in its own process group, and writes the group's id to $RUN/phases so that stop_phases can signal it.
# The file stays locked while those processes run, which lets stop_phases wait for them to exit.
run_phases() {
  set -o monitor
  { flock 7 && echo "$BASHPID" >&7 && exec scripts/test-aws/phases.sh; } 7>"$RUN/phases" 9>&- &
  set +o monitor
  while sleep 0.5 && kill -0 $! 2>/dev/null; do
    if [[ -s $RUN/phases ]] && { ((SECONDS > limit_seconds)) || flock --nonblock "$RUN/awaited" true; }; then
      return 1
    fi
  done
  rm "$RUN/phases"
  wait $!
}

# Stops phases.sh if it is still running. Sends SIGINT before SIGKILL, so that Pulumi has time to record newly created
# resources in its state.
stop_phases() {
  [[ -e $RUN/phases ]] || return 0
  printf '\n   FAILED: the run was interrupted\n'
  flock --nonblock "$RUN/phases" true || kill -INT -- "-$(<"$RUN/phases")"
  flock --wait 600 "$RUN/phases" true || kill -KILL -- "-$(<"$RUN/phases")"
  rm "$RUN/phases"
}

# Destroys the cluster, and sets `left` to the resources that remain. Tries up to three times, because an EC2 instance
# that is missing from the Pulumi state can block the VPC's deletion. Such instances are terminated between attempts.
destroy() {
  local round is_stopped
  for round in 1 2 3; do
    ((round == 1)) || sleep 60
    # `pulumi cancel` removes a stack lock left by a killed Pulumi process. With a local backend, the first attempt
    # does not need it, because `pulumi_kubeadm destroy` normally removes such locks itself.
    if ((round > 1)) || [[ ! -d $STATE/backend ]]; then pulumi_kubeadm pulumi cancel --yes &>/dev/null; fi
    is_stopped=true
    pulumi_kubeadm destroy || is_stopped=false
    remove_unrecorded "$is_stopped"
    left=$(leftovers) || left+=$'\npossibly more: a query to AWS failed'
    [[ $is_stopped == false || -n $left ]] || return 0
  done
  return 1
}

main "$@"
