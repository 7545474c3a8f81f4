#!/usr/bin/env bash
# Runs a command with the processor time that a cluster under test and its clients leave: elsewhere the engine has a computer
# of its own. Linux divides that time among sessions and cgroups first, so with `nice` alone the command would still get as
# much as all machines together. Hence a session of its own, to which Ctrl-C is passed on.
set -o errexit -o nounset

# shellcheck disable=SC2016 # Expanded in the session.
readonly lowered='{ echo 10 >/proc/self/autogroup; } 2>/dev/null; exec nice -n 10 "$@"'

env --default-signal=INT,QUIT setsid bash -c "$lowered" - "$@" <&0 &
trap 'kill -INT -- "-$!"' INT TERM HUP
wait "$!"
