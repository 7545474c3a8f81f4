#!/usr/bin/env bash
# Compares `pulumi up` with a plain script of kubeadm commands, then times changes to the cluster. Writes bench.json.
#   --rounds N                 the number of rounds; 2 by default.
#   --upgrade-from VERSION     also measures an upgrade.
#   --changes-with-workers N   times only a flag change and a control plane replacement, in a cluster with N workers.
#                              Add `--only flag` or `--only replace` to time just one of the two changes.
#                              Add --upgrade-from to time an upgrade instead of the two changes.
#   --sizes N,N                measures state size, previews and SSH connections with N simulated workers.
#                              Prints the results instead of writing bench.json.
#                              --compare COMMIT also measures that commit, and prints ratios.
#   --program COMMIT           measures the Pulumi program of that commit.
#   --online, --offline        as for `npm start`.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/runners.sh
source "$(dirname "${BASH_SOURCE[0]}")/runners.sh"

if [[ " $* " == *" --sizes"[\ =]* ]]; then
  exec "${prepare[@]}" -- unshare --net --map-root-user test/bench/sizes.sh "$@"
fi
if [[ " $* " =~ " --upgrade-from "([0-9.]+) ]]; then
  prepare+=(--kubernetes "${BASH_REMATCH[1]}")
fi
exec "${prepare[@]}" --plugins-on-path -- test/bench/run.sh "$@"
