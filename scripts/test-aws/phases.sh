#!/usr/bin/env bash
# The life of the cluster of `npm run test:aws`, from its creation to just before its end. Fails when any check does.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/test-aws/checks.sh
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

readonly version_before=1.36.4

main() {
  local newest failed=0
  trap 'exit 130' INT
  newest=$(kubernetes_version)
  must "create: the stack is made" configure kubernetesVersion "$version_before"
  must "create: the preview finds all that is needed" "$scripts/pulumi.sh" preview
  must "create: npm start makes the cluster" "$scripts/start.sh"
  is_whole create 5
  check "create: every node knows its instance and its zone" nodes_know_their_place
  check "create: control planes are in different zones" control_planes_are_apart
  check "create: control planes reach themselves through the load balancer" no_hairpin
  check "create: a pod does not reach the metadata service" pod_has_no_metadata
  check "create: a claim gets a volume, which a pod writes to and which goes with it" claim_gets_a_volume
  check "create: nobody else reaches a machine" nothing_is_public
  check "create: npm run backup fetches a snapshot of etcd" "$scripts/backup.sh"
  check "kill: the load balancer leaves out a control plane without an API server" fails_over
  check "kill: the API takes writes when the first control plane is terminated" survives_without control-plane-1
  must "replace: that control plane and a worker get other machines" change replace '["control-plane-1", "worker-1"]'
  is_whole replace 5
  must "scale: a third worker joins" change workerNodes 3
  is_whole scale 6
  must "scale: two workers leave" change workerNodes 1
  must "upgrade: from $version_before to $newest" change kubernetesVersion "$newest"
  is_whole upgrade 4
  must "pool: an auto scaling group is made" change workerPools '{"batch": {"autoscaling": {"min": 1, "max": 1}}}'
  is_whole pool 5
  ((failed == 0))
}

# must WHAT COMMAND...: without it nothing that follows is worth its cost. The log's lines of this form make the report.
must() {
  local began=$SECONDS verdict=held
  echo "== $1"
  ("${@:2}") || verdict=FAILED
  printf '\n   %s: %s (%s s)\n' "$verdict" "$1" $((SECONDS - began))
  [[ $verdict == held ]]
}

check() {
  must "$@" || failed=1
}

# is_whole PHASE NODES
is_whole() {
  check "$1: $2 nodes are Ready" soon nodes_are "$2"
  check "$1: npm run status finds it healthy" soon "$scripts/status.sh"
  check "$1: another up finds nothing to do" "$scripts/pulumi.sh" up --yes --skip-preview --suppress-outputs --expect-no-changes
}

configure() {
  "$scripts/pulumi.sh" config set --plaintext "$@"
}

change() {
  configure "$@" && "$scripts/start.sh"
}

main "$@"
