#!/usr/bin/env bash
# Runs sizes.ts with a fake Docker. scripts/bench.sh starts this in a new network namespace, where the addresses of all
# machines become local ones.
set -o errexit -o nounset -o pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)

main() {
  ip link set lo up
  ip route add local 172.30.76.0/22 dev lo
  folder=$(mktemp -d)
  trap 'rm --recursive --force "$folder"' EXIT
  export PATH=$here/simulated:$PATH PULUMI_HOME=$folder/home PULUMI_CONFIG_PASSPHRASE=bench PULUMI_STACK=bench
  # Pulumi runs with the CLI's settings: see setProgramEnvironment and disableCommandLogs.
  export PULUMI_PARALLEL=${PULUMI_PARALLEL:-64} no_grpc_proxy=127.0.0.1,localhost
  unset SSH_AUTH_SOCK
  install -D --mode 0644 /dev/null "$PULUMI_HOME/logs"
  ln --symbolic "${PULUMI_KUBEADM_PLUGINS:-$PULUMI_KUBEADM_CACHE/pulumi-home/plugins}" "$PULUMI_HOME/plugins"
  "$here/../../node_modules/.bin/tsx" "$here/sizes.ts" "$folder" "$@"
}

main "$@"
