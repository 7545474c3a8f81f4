#!/usr/bin/env bash
# Takes a lock that prevents concurrent rolling updates of a worker pool, and holds it until the SSH connection closes.
# Once it has the lock, prints the workers' progress from the ConfigMap pulumi-kubeadm-rollout.
: "${POOL:?}"

main() {
  local records
  exec 7>"/run/pulumi-kubeadm-$POOL.rollout"
  flock --wait 60 7 ||
    fail "another rollout of the pool $POOL is running" "a second \`pulumi up\` is running, or an earlier one lost its connection while holding the lock" \
      "wait for that update, or end the process that holds /run/pulumi-kubeadm-$POOL.rollout on this machine"
  wait_for_api
  wait_for 150 "the lock on the rollout" take_lease "rollout-$POOL" ||
    fail "the rollout of the pool $POOL could not be locked: $LAST_SEEN" "a second \`pulumi up\` is running" "wait for that update"
  apply_objects <<<'{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "pulumi-kubeadm-rollout", "namespace": "kube-system"}}'
  records=$(kubectl --namespace kube-system get configmap pulumi-kubeadm-rollout --output 'jsonpath={.data}')
  echo "locked $records"
  # Keep running, because exiting releases the lock. When the SSH connection closes, `echo` fails and the loop ends.
  while echo; do
    sleep 1
  done
}

main "$@" </dev/null
