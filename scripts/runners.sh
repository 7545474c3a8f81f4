#!/usr/bin/env bash
# Sourced by the test and benchmark runners. Changes to the project's folder, and sets the arrays `prepare` and `mocha`.
# shellcheck disable=SC2034

cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit

# `"${prepare[@]}" -- COMMAND` installs Pulumi and other missing software, then runs COMMAND. The loop below passes on
# the calling script's --online or --offline flag.
prepare=(node cli/bin.js prepare)
for argument; do
  [[ $argument != --@(online|offline) ]] || prepare+=("$argument")
done

# --no-config skips .mocharc.cjs, which excludes the e2e scenarios.
mocha=(npx mocha --no-config --import=tsx --forbid-only --timeout=900000 --slow=1000)
