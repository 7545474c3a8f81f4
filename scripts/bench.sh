#!/usr/bin/env bash
# Measures `pulumi up` against a plain script of kubeadm commands, then changes of the cluster; writes bench.json.
# Takes --rounds N (default 2), --upgrade-from VERSION, and --online or --offline. With --sizes N,N it measures, on machines
# that are simulated, what one more worker costs beside so many others. With --changes-with-workers N each round has changes alone:
# a flag and a replaced control plane, --only flag or --only replace, or with --upgrade-from the upgrade.
# With --program COMMIT that commit's program is measured.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/prepare.sh"

main() {
  prepare "$@"
  copy=$(mktemp -d)
  trap clean_up EXIT
  if [[ " $* " =~ " --program "([^ ]+) ]]; then
    copy_commit "${BASH_REMATCH[1]}"
  else
    copy_checkout
  fi
  make_stack
  if [[ ${1:-} == --sizes ]]; then
    local sizes
    IFS=, read -ra sizes <<<"${2:?give sizes, such as 3,30}"
    unshare --net --map-root-user "$project/test/bench/sizes.sh" "$copy" bench "${sizes[@]}"
    return
  fi
  if [[ " $* " =~ " --upgrade-from "([0-9.]+) ]]; then
    prepare_machines "${BASH_REMATCH[1]}"
  fi
  remove_clusters
  "$project/node_modules/.bin/tsx" "$project/test/bench/bench.ts" "$copy" bench "$@"
}

# A copy has a stack, a state and a configuration of its own, so the checkout and the user's backend stay as they are.
copy_checkout() {
  tar --create --directory "$project" --exclude ./node_modules --exclude ./.git --exclude ./.state . |
    tar --extract --directory "$copy"
}

# copy_commit COMMIT: its program gets today's engine and machines. Its own scripts would build others.
copy_commit() {
  git -C "$project" archive --end-of-options "$1" | tar --extract --directory "$copy"
  cp "$project/test/bench/pulumi.sh" "$copy/scripts/pulumi.sh"
}

make_stack() {
  ln --symbolic "$project/node_modules" "$copy/"
  mkdir "$copy/.state"
  export PULUMI_BACKEND_URL="file://$copy/.state?metadata=skip" PULUMI_CONFIG_PASSPHRASE=bench PULUMI_STACK=bench PULUMI_HOME=$CACHE/pulumi-home
  without_log
  cat >"$copy/Pulumi.bench.yaml" <<'CONFIG'
config:
  pulumi-kubeadm:controlPlaneNodes: 3
  pulumi-kubeadm:workerNodes: 2
  pulumi-kubeadm:localSubnet: 172.30.78.0/24
  pulumi-kubeadm:localApiPort: 26443
CONFIG
  "$copy/scripts/pulumi.sh" stack init
}

clean_up() {
  rm --recursive --force "$copy"
  remove_clusters
}

# By label, since the state of an interrupted run is gone.
remove_clusters() {
  local label=label=pulumi-kubeadm=pulumi-kubeadm-bench
  "$project/test/bench/plain.sh" delete
  docker ps --all --quiet --filter "$label" | xargs --no-run-if-empty docker rm --force --volumes >/dev/null
  docker network ls --quiet --filter "$label" | xargs --no-run-if-empty docker network rm >/dev/null
}

main "$@"
