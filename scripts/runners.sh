#!/usr/bin/env bash
# Sourced by the test and benchmark runners. Changes to the project's folder, and sets the arrays `prepare` and `mocha`.
# shellcheck disable=SC2034

cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit

# Usage: "${prepare[@]}" -- COMMAND. This installs any missing software, such as Pulumi, and then runs COMMAND.
# The calling script's --online or --offline flag is passed on.
prepare=(node cli/bin.js prepare)
for argument; do
  [[ $argument != --@(online|offline) ]] || prepare+=("$argument")
done

# --no-config skips .mocharc.cjs, which excludes the e2e scenarios.
mocha=(npx mocha --no-config --import=tsx --forbid-only --timeout=900000 --slow=1000)
