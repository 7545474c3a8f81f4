#!/usr/bin/env bash
# Shortens long lines on stderr, and drops bytes that are not UTF-8.
# Pulumi's command plugin hangs on a line of 64 KiB, such as an error of kubectl that quotes an object. It cannot return
# invalid text either.

clip_lines() {
  local next='[\x80-\xBF]' valid
  valid="[\xC2-\xDF]$next|(\xE0[\xA0-\xBF]|\xED[\x80-\x9F]|[\xE1-\xEC\xEE\xEF]$next|\xF0[\x90-\xBF]$next)$next"
  # Outlive a timeout, which signals the whole process group, so that the failure report gets through.
  trap '' TERM
  exec sed --unbuffered --regexp-extended "s/./\n/4000; s/\n.*/ [...]/; s/($valid)|[\x80-\xFF]/\1/g"
}

exec 2> >(clip_lines >&2)
