#!/usr/bin/env bash
# Prepended to every script: strict mode, progress lines, waits with timeouts, and failure reports.
# It is part of the user data of AWS pools, whose size is limited.
set -o errexit -o errtrace -o nounset -o pipefail
: "${NODE:?}"
# Make commands print in English, because the scripts parse their output.
export LC_ALL=C
# On some systems, sudo's PATH lacks /usr/local/bin, where the Kubernetes binaries are installed.
[[ :$PATH: == *:/usr/local/bin:* ]] || PATH=/usr/local/sbin:/usr/local/bin:$PATH

phase_name="start"
log_file=""
# This exit code tells parent shells that the failure has already been reported, so they do not report it again.
readonly reported=97
trap '(($? == reported)) && exit $reported; report "$BASH_COMMAND failed" "see the lines above and the log below" "fix the reported error, then run \`pulumi up\` again"' ERR
trap 'report "the script timed out" "the machine is too slow, or a command hangs" "see the log below, then run \`pulumi up\` again"' TERM

# Prints a progress line and remembers it for the failure report. Tolerates a closed stdout, as after a lost SSH
# connection.
phase() {
  phase_name=$1
  echo "$NODE: $phase_name" || true
}

# fail SEEN CAUSE REPAIR: prints what went wrong, the likely cause and how to fix it, then exits.
fail() {
  trap - ERR
  report "$@"
}

report() {
  trap - ERR TERM
  {
    echo
    echo "FAILED  $NODE, while: $phase_name"
    echo "  seen:    $1"
    echo "  cause:   $2"
    echo "  repair:  $3"
    echo "  retry:   \`pulumi up\` resumes at this step, and skips completed steps"
    if [[ -s $log_file ]]; then
      echo "  last lines of $log_file:"
      tail -n 25 "$log_file" | cut -c1-300 | sed 's/^/    /'
    fi
  } >&2
  exit $reported
}

# wait_for SECONDS WHAT COMMAND...: retries the command until it succeeds or SECONDS have passed. Stores the command's
# latest output in $LAST_SEEN, and prints its last line once a minute.
wait_for() {
  local seconds=$1 what=$2 deadline told=$SECONDS
  shift 2
  deadline=$((SECONDS + seconds))
  until LAST_SEEN=$("$@" 2>&1); do
    if ((SECONDS >= deadline)); then
      echo "$NODE: waited $seconds s for $what; last seen: ${LAST_SEEN:-nothing}" >&2
      return 1
    fi
    if ((SECONDS >= told + 60)); then
      told=$SECONDS
      echo "$NODE: still waiting for $what; last seen: $(tail -n 1 <<<"${LAST_SEEN:-nothing}")" >&2
    fi
    sleep 0.3
  done
}

# journal_tail UNIT: prints the last journal lines of a systemd unit.
journal_tail() {
  journalctl --unit "$1" --no-pager --lines 3 --output cat | cut -c1-300 || true
}

# ensure_file PATH MODE TEXT: writes the file if its content differs.
ensure_file() {
  update_file "$@" || true
}

# update_file PATH MODE TEXT: like ensure_file, but returns 1 if the file already had this content.
update_file() {
  [[ -e $1 && $(<"$1") == "$3" ]] && return 1
  put_file "$@"
}

# put_file PATH MODE TEXT: replaces the file atomically. On an error, keeps the old file and exits.
# TEXT is not piped into `install`, because some versions of that command cannot read from a pipe.
put_file() {
  if install -D --mode "$2" /dev/null "$1.new" && printf '%s\n' "$3" >"$1.new" && mv "$1.new" "$1"; then
    return
  fi
  rm --force "$1.new"
  fail "$1 could not be written" "the disk is full or read-only" "free disk space, then run \`pulumi up\` again"
}

# Takes a per-node lock, so that only one script runs for $NODE at a time. An interrupted `pulumi up` may have left a
# script running.
one_at_a_time() {
  exec 9>"/run/pulumi-kubeadm-$NODE.lock"
  flock --nonblock 9 && return
  phase "waiting for another script on this machine to finish"
  flock --wait 600 9 || fail "another script still holds /run/pulumi-kubeadm-$NODE.lock" \
    "a script from an interrupted update hangs" "kill that script on the machine, then run \`pulumi up\` again"
}

