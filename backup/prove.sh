#!/usr/bin/env bash
# Runs drill.sh in a container, with the software of local machines, which it gets as `npm start` does.
# Usage: prove.sh FILE KUBERNETES_VERSION SERVICE_SUBNET [ARGUMENT OF KUBECTL]...
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/prepare.sh
source "$(dirname "${BASH_SOURCE[0]}")/../scripts/prepare.sh"

main() {
  local etcd
  use_mirror
  online_or_offline
  "$scripts/install-node-modules.sh" >&2
  ensure_docker >&2
  prepare_machines "$2" >&2
  etcd=$(cd "$project" && node --import tsx --print 'require("./base/software.ts").partsOf(process.argv[1]).etcdRelease' "$2")
  docker run --rm --interactive --network none --cap-drop ALL --security-opt no-new-privileges --log-driver none \
    --user "$(id --user)" --volume "$CACHE/mirror:/opt/mirror:ro" \
    --env "KUBERNETES_VERSION=$2" --env "SERVICE_SUBNET=$3" --env "ETCD_RELEASE=$etcd" \
    --entrypoint bash pulumi-kubeadm/machine:bookworm -c "$(<"$project/backup/drill.sh")" drill "${@:4}" <"$1"
}

main "$@"
