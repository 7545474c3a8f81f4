#!/usr/bin/env bash
# Runs a command at low CPU priority, so that it does not starve the test cluster and its clients; in production the
# engine runs on a separate computer. Linux divides CPU time among sessions and cgroups first, so with `nice` alone the
# command would still get as much as all machines together. So it runs in its own session, and Ctrl-C is forwarded.
set -o errexit -o nounset

# shellcheck disable=SC2016 # Expanded in the session.
readonly lowered='{ echo 10 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 10 "$@"'

env --default-signal=INT,QUIT setsid bash -c "$lowered" - "$@" <&0 &
trap 'kill -INT -- "-$!"' INT TERM HUP
wait "$!"
