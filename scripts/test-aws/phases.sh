#!/usr/bin/env bash
# Creates and then changes the cluster for `npm run test:aws`, and fails if any check fails.
# keeper.sh destroys the cluster afterwards.
set -o errexit -o nounset -o pipefail
# shellcheck source=scripts/test-aws/checks.sh
source "$(dirname "${BASH_SOURCE[0]}")/checks.sh"

readonly version_before=1.36.4

main() {
  local newest failed=0
  trap 'exit 130' INT
  newest=$(kubernetes_version)
  must "create: the stack is created" configure kubernetesVersion "$version_before"
  must "create: the preview succeeds" pulumi_kubeadm pulumi preview
  must "create: npm start creates the cluster" pulumi_kubeadm up
  check_healthy create 5
  check "create: every node has its provider ID and zone" nodes_have_instance_and_zone
  check "create: control planes are in different zones" control_planes_are_apart
  check "create: control planes reach themselves through the load balancer" hairpin_works
  check "create: pods are blocked from the EC2 metadata service" pod_has_no_metadata
  check "create: a PVC gets a writable volume, which is deleted with the PVC" claim_gets_a_volume
  check "create: the bastion exposes SSH, but not the API" nothing_is_public
  check "create: npm run backup fetches a snapshot of etcd" pulumi_kubeadm backup
  check "kill: the load balancer sends no requests to a stopped API server" fails_over
  check "kill: the API accepts writes after control-plane-1 has been terminated" survives_without control-plane-1
  must "replace: control-plane-1 and worker-1 get new machines" \
    change replace '["control-plane-1", "worker-1"]'
  check_healthy replace 5
  must "scale: a third worker joins" change workerNodes 3
  check_healthy scale 6
  must "scale: two workers leave" change workerNodes 1
  must "upgrade: from $version_before to $newest" change kubernetesVersion "$newest"
  check_healthy upgrade 4
  must "pool: an auto scaling group is created" change workerPools '{"batch": {"autoscaling": {"min": 1, "max": 1}}}'
  check_healthy pool 5
  ((failed == 0))
}

# must WHAT COMMAND...: runs COMMAND as a check named WHAT, and stops the test if it fails. report.sh parses this
# function's output.
must() {
  local began=$SECONDS verdict=passed
  echo "== $1"
  ("${@:2}") || verdict=FAILED
  printf '\n   %s: %s (%s s)\n' "$verdict" "$1" $((SECONDS - began))
  [[ $verdict == passed ]]
}

check() {
  must "$@" || failed=1
}

# check_healthy PHASE NODES: checks that the cluster is healthy and has this many Ready nodes. PHASE labels the results.
check_healthy() {
  check "$1: $2 nodes are Ready" soon nodes_are "$2"
  check "$1: npm run status reports a healthy cluster" soon pulumi_kubeadm status
  check "$1: a second pulumi up changes nothing" pulumi_kubeadm pulumi up --yes --skip-preview --suppress-outputs --expect-no-changes
}

configure() {
  pulumi_kubeadm pulumi config set --plaintext "$@"
}

change() {
  configure "$@" && pulumi_kubeadm up
}

main "$@"
