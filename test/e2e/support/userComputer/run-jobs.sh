#!/usr/bin/env bash
# Runs in the guest. Runs each file /mnt/NAME.job in a login shell of the user, and writes NAME.output and NAME.code.
set -o nounset
shopt -s nullglob

cd /mnt || exit
while sleep 0.5; do
  for job in *.job; do
    name=${job%.job}
    command=$(<"$job")
    rm "$job"
    {
      runuser --login tester --command "cd project && $command" >"$name.output" 2>&1 </dev/null
      echo $? >"$name.part"
      mv "$name.part" "$name.code"
    } &
  done
done
