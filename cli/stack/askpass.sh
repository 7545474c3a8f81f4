#!/bin/sh
# Runs the user's SSH_ASKPASS at most three times. ssh-add would repeat a wrong answer forever.
echo >>"${ASKPASS_TRIES:?}"
[ "$(wc -l <"$ASKPASS_TRIES")" -le 3 ] && exec "${USER_ASKPASS:?}" "$@"
