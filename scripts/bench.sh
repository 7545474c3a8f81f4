#!/usr/bin/env bash
# Compares `pulumi up` with a plain script of kubeadm commands, then times changes to the cluster. Writes bench.json.
#   --rounds N                 the number of rounds; 2 by default.
#   --upgrade-from VERSION     also measures an upgrade.
#   --changes-with-workers N   uses N workers, and measures only two changes: changing a Kubernetes flag, and replacing
#                              a control plane node. Add `--only flag` or `--only replace` to measure just one.
#                              Add --upgrade-from to measure an upgrade instead.
#   --sizes N,N                measures state size, previews and SSH connections with N simulated workers.
#                              Prints the results instead of writing bench.json.
#   --compare COMMIT           with --sizes: also measures COMMIT as a baseline, and prints the ratios.
#   --program COMMIT           measures the Pulumi program of COMMIT instead of the working tree.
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
