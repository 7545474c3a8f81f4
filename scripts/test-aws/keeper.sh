#!/usr/bin/env bash
# Runs the phases of `npm run test:aws` for as long as that command waits for them, then destroys all and writes the report. It
# has a session of its own, so it outlives the command and its terminal. With --clean it only ends what an earlier one began.
set -o nounset -o pipefail
# shellcheck source=scripts/test-aws/account.sh
source "$(dirname "${BASH_SOURCE[0]}")/account.sh"
# shellcheck source=scripts/test-aws/report.sh
source "$scripts/test-aws/report.sh"

readonly limit_seconds=$((4 * 3600))

main() {
  local status=0 left
  echo $$ >"$RUN/keeper"
  [[ ${1:-} == --clean ]] || run_phases || status=1
  end_phases
  echo "== destroy: nothing with the tag pulumi-kubeadm: $STACK is left"
  if destroy; then
    echo "   held: destroy: nothing with the tag pulumi-kubeadm: $STACK is left"
    rm --force "$RUN/unfinished" "$STACK_FILE"
  else
    status=1
    echo "   FAILED: destroy"
    printf 'NOT DESTROYED: this may go on costing money in %s:\n%s\n' "$AWS_REGION" "${left:=the stack $STACK}"
    echo "delete in AWS's console what the stack does not know, and run npm run test:aws -- --clean until it succeeds"
  fi
  report "$left" >"$RUN/report.md"
  echo "the report, without account numbers: ${RUN#"$project"/}/report.md"
  echo "$status" >"$RUN/status"
}

# In a process group of their own, which holds the lock of the file that has its number.
run_phases() {
  set -o monitor
  { flock 7 && echo "$BASHPID" >&7 && exec "$scripts/test-aws/phases.sh"; } 7>"$RUN/phases" 9>&- &
  set +o monitor
  while sleep 0.5 && kill -0 $! 2>/dev/null; do
    if [[ -s $RUN/phases ]] && { ((SECONDS > limit_seconds)) || flock --nonblock "$RUN/awaited" true; }; then
      return 1
    fi
  done
  rm "$RUN/phases"
  wait $!
}

# An engine that is interrupted records what it was making; one that is killed does not.
end_phases() {
  [[ -e $RUN/phases ]] || return 0
  printf '\n   FAILED: the run was interrupted\n'
  flock --nonblock "$RUN/phases" true || kill -INT -- "-$(<"$RUN/phases")"
  flock --wait 600 "$RUN/phases" true || kill -KILL -- "-$(<"$RUN/phases")"
  rm "$RUN/phases"
}

# Sets `left`. What no state knows keeps AWS from deleting its network, so there is more than one round.
destroy() {
  local round is_stopped
  for round in 1 2 3; do
    ((round == 1)) || sleep 60
    # npm stop leaves the lock of a dead engine in a backend of the user's, and where another process has its number.
    if ((round > 1)) || has_own_backend; then "$scripts/pulumi.sh" cancel --yes &>/dev/null; fi
    is_stopped=true
    "$scripts/stop.sh" || is_stopped=false
    remove_unrecorded "$is_stopped"
    left=$(leftovers) || left+=$'\nwhatever AWS could not be asked for'
    [[ $is_stopped == false || -n $left ]] || return 0
  done
  return 1
}

main "$@"
