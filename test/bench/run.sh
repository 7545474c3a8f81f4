#!/usr/bin/env bash
# Runs the benchmark in a copy of the project. scripts/bench.sh prepares this computer first, and describes the options.
set -o errexit -o nounset -o pipefail

project=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

main() {
  copy=$(mktemp -d)
  trap clean_up EXIT
  export BENCH_FOLDER=$copy BENCH_COMMIT=""
  if [[ " $* " =~ " --program "([^ ]+) ]]; then
    BENCH_COMMIT=${BASH_REMATCH[1]}
  fi
  "$project/test/bench/copy-program.sh" "$copy" "$BENCH_COMMIT"
  create_stack
  remove_clusters
  "$project/node_modules/.bin/tsx" "$project/test/bench/bench.ts" "$copy" bench "$@"
}

# The copy has its own stack, state and configuration, so the checkout and the user's backend are not changed.
create_stack() {
  mkdir -p "$copy/.state"
  export PULUMI_BACKEND_URL="file://$copy/.state?metadata=skip" PULUMI_CONFIG_PASSPHRASE=bench PULUMI_STACK=bench
  export PULUMI_HOME=$PULUMI_KUBEADM_CACHE/pulumi-home
  # Turns off Pulumi's command logs, as disableCommandLogs in cli/stack/pulumiHome.ts does.
  [[ -f $PULUMI_HOME/logs ]] || { rm --recursive --force "$PULUMI_HOME/logs" && install -D --mode 0644 /dev/null "$PULUMI_HOME/logs"; }
  cat >"$copy/Pulumi.bench.yaml" <<'CONFIG'
config:
  pulumi-kubeadm:controlPlaneNodes: 3
  pulumi-kubeadm:workerNodes: 2
  pulumi-kubeadm:localSubnet: 172.30.78.0/24
  pulumi-kubeadm:localApiPort: 26443
CONFIG
  "$project/test/bench/pulumi.sh" stack init
}

clean_up() {
  rm --recursive --force "$copy"
  remove_clusters
}

# Finds containers by label, since an interrupted run leaves no state.
remove_clusters() {
  local label=label=pulumi-kubeadm=pulumi-kubeadm-bench
  "$project/test/bench/plain.sh" delete
  docker ps --all --quiet --filter "$label" | xargs --no-run-if-empty docker rm --force --volumes >/dev/null
  docker network ls --quiet --filter "$label" | xargs --no-run-if-empty docker network rm >/dev/null
}

main "$@"
