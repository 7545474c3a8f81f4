#!/usr/bin/env bash
# The checks that `npm run test:aws` runs on the cluster.

# shellcheck source=scripts/test-aws/account.sh
source "$(dirname "${BASH_SOURCE[0]}")/account.sh"

cluster_kubectl() {
  pulumi_kubeadm kubectl "$@"
}

kubernetes_version() {
  stack_data version "$STACK_FILE"
}

# from_outputs COMMAND: runs `stack.ts COMMAND` with the Pulumi stack outputs as JSON on stdin.
from_outputs() {
  pulumi_kubeadm pulumi stack output --json | stack_data "$1"
}

# on_machine SSH_COMMAND COMMAND...: runs COMMAND on a machine. SSH_COMMAND is that machine's entry in the stack output
# `sshCommands`.
on_machine() {
  local options="-F none -o IdentitiesOnly=yes -o BatchMode=yes -o StrictHostKeyChecking=yes -o LogLevel=ERROR"
  options+=" -o ConnectTimeout=5 -o ServerAliveInterval=5 -o ServerAliveCountMax=3"
  sh -c "ssh $options ${1#ssh } \"\$@\"" sh "${@:2}"
}

nodes_have_instance_and_zone() {
  local nodes
  nodes=$(cluster_kubectl get nodes --output \
    'jsonpath={range .items[*]}{.metadata.name} {.spec.providerID} {.metadata.labels.topology\.kubernetes\.io/zone}{"\n"}{end}')
  echo "$nodes"
  [[ $(wc -l <<<"$nodes") == 5 ]] || return 1
  ! grep --invert-match --extended-regexp '^\S+ aws:///(\S+)/i-[0-9a-f]+ \1$' <<<"$nodes"
}

control_planes_are_apart() {
  local zones
  zones=$(cluster_kubectl get nodes --selector node-role.kubernetes.io/control-plane --output \
    'jsonpath={range .items[*]}{.metadata.labels.topology\.kubernetes\.io/zone}{"\n"}{end}')
  [[ $(sort --unique <<<"$zones" | wc -l) == 3 ]]
}

# Checks that each control plane node can reach the API through the load balancer, even when a connection is routed back
# to the node that opened it (hairpinning). That happens to about one connection in three.
hairpin_works() {
  local name ssh machines
  machines=$(from_outputs control-planes) || return
  while read -r name ssh; do
    echo "$name"
    on_machine "$ssh" bash -s <<'SCRIPT' || return 1
for _ in {1..60}; do
  curl --silent --insecure --max-time 3 --output /dev/null https://api.awstest.internal:6443/readyz || exit 1
done
SCRIPT
  done <<<"$machines"
}

# Tests the load balancer's health checks: stops one API server, and checks that no connection is sent to it.
fails_over() {
  local name ssh status=0
  read -r name ssh < <(from_outputs control-planes)
  echo "$name"
  on_machine "$ssh" sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/ || return 1
  sleep 60
  for _ in {1..30}; do
    cluster_kubectl get --raw /readyz --request-timeout 3s >/dev/null || status=1
  done
  on_machine "$ssh" sudo mv /etc/kubernetes/kube-apiserver.yaml /etc/kubernetes/manifests/ || return 1
  cluster_kubectl --namespace kube-system wait pod --selector component=kube-apiserver --for=condition=Ready --timeout=5m || return 1
  return "$status"
}

# Checks that a pod cannot get an IMDSv2 token from the instance metadata service, and that the test pod really ran.
pod_has_no_metadata() {
  local output
  output=$(cluster_kubectl run metadata --rm --attach --quiet --restart=Never --image=registry.k8s.io/e2e-test-images/agnhost:2.53 \
    --pod-running-timeout=3m --command -- sh -c 'curl --version >/dev/null && echo ran
      curl --silent --fail --max-time 10 --request PUT --header "X-aws-ec2-metadata-token-ttl-seconds: 60" \
        http://169.254.169.254/latest/api/token >/dev/null && echo reached; true')
  echo "$output"
  [[ $output == *ran* && $output != *reached* ]]
}

# Checks that a PersistentVolumeClaim gets a writable EBS volume, and that deleting the claim deletes the volume. A
# leftover volume would outlive the cluster and keep costing money.
claim_gets_a_volume() {
  local status=0
  cluster_kubectl apply --filename - <<'YAML' || return 1
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: volume-test }
spec:
  storageClassName: ebs-gp3
  accessModes: [ReadWriteOnce]
  resources: { requests: { storage: 1Gi } }
---
apiVersion: v1
kind: Pod
metadata: { name: volume-test }
spec:
  restartPolicy: Never
  containers:
    - name: write
      image: registry.k8s.io/e2e-test-images/agnhost:2.53
      command: [sh, -c, "echo written >/data/file && sync && grep written /data/file && df /data | grep /dev/nvme"]
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: volume-test } }]
YAML
  cluster_kubectl wait pod/volume-test --for=jsonpath='{.status.phase}'=Succeeded --timeout=5m || status=1
  cluster_kubectl logs volume-test || status=1
  cluster_kubectl get persistentvolumeclaim volume-test --output 'jsonpath={.status.phase}{"\n"}' | grep --line-regexp Bound || status=1
  cluster_kubectl delete pod,persistentvolumeclaim volume-test --timeout=5m || status=1
  cluster_kubectl wait persistentvolume --all --for=delete --timeout=5m || status=1
  return "$status"
}

# Checks that the bastion, the only machine with a public address, accepts SSH but not API connections.
nothing_is_public() {
  local bastion
  bastion=$(from_outputs bastion)
  ! timeout 10 bash -c "exec 3<>/dev/tcp/$bastion/6443" 2>/dev/null &&
    timeout 10 bash -c "exec 3<>/dev/tcp/$bastion/22" 2>/dev/null
}

# nodes_are COUNT: whether COUNT nodes are Ready and run the configured Kubernetes version.
nodes_are() {
  local nodes
  nodes=$(cluster_kubectl get nodes --no-headers) || return
  echo "$nodes"
  [[ $(awk '$2 == "Ready" { print $NF }' <<<"$nodes" | sort | uniq --count | xargs) == "$1 v$(kubernetes_version)" ]]
}

# soon COMMAND...: retries for about ten minutes.
soon() {
  for _ in {1..60}; do
    ! "$@" &>/dev/null || return 0
    sleep 10
  done
  "$@"
}

# survives_without MACHINE: terminates the machine directly in EC2, then checks that the Kubernetes API accepts writes.
survives_without() {
  local instance
  instance=$(instances "Name=tag:Name,Values=$STACK $1" | grep .) && terminate "$instance" &&
    soon nodes_are 4 && soon cluster_kubectl annotate --overwrite namespace default "written-without=$1"
}
