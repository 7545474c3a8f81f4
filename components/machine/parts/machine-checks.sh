#!/usr/bin/env bash
# Preflight checks for every machine. All checks run, and their problems are reported together.

problems=()

problem() {
  problems+=("[$1] $2")
}

check_commands() {
  local tool
  for tool in "$@"; do
    command -v "$tool" >/dev/null || problem "$tool" "the command $tool is missing; install its package"
  done
}

# check_clock CA: detects a clock that is behind, which would later cause "certificate is not yet valid" errors.
check_clock() {
  local start
  command -v openssl >/dev/null || return 0
  start=$(date --date "$(openssl x509 -noout -startdate <<<"$1" | cut -d= -f2)" +%s)
  # Wait briefly, because the clock of the computer that created the CA may be a few seconds ahead.
  wait_for 120 "the cluster CA to be valid" clock_is_after "$start" ||
    problem clock "the clock shows $(date --utc +%FT%TZ), before the cluster CA is valid; set the clock (chrony or systemd-timesyncd)"
}

clock_is_after() { (($(date +%s) >= $1)); }

check_disk() {
  local space_mib
  space_mib=$(df --output=avail --block-size=MiB /var/lib | tail -n 1 | tr -dc 0-9)
  ((space_mib >= 2048)) || problem disk "$space_mib MiB free in /var/lib; 2048 MiB are needed"
}

# report_problems ROLE: fails if any check found a problem. ROLE is for the message, such as "a node".
report_problems() {
  ((${#problems[@]} > 0)) || return 0
  printf '%s\n' "${problems[@]}" >&2
  fail "${#problems[@]} preflight check(s) failed, see above" "the machine is not ready to be $1" \
    "fix the reported errors"
}
