#!/usr/bin/env bash
# Sourced: what `npm run test:aws` asks of a cluster that runs.

# shellcheck source=scripts/test-aws/account.sh
source "$(dirname "${BASH_SOURCE[0]}")/account.sh"

kubectl_prints() {
  "$scripts/kubectl.sh" "$@"
}

nodes_know_their_place() {
  local nodes
  nodes=$(kubectl_prints get nodes --output \
    'jsonpath={range .items[*]}{.metadata.name} {.spec.providerID} {.metadata.labels.topology\.kubernetes\.io/zone}{"\n"}{end}')
  echo "$nodes"
  [[ $(wc -l <<<"$nodes") == 5 ]] || return 1
  ! grep --invert-match --extended-regexp '^\S+ aws:///(\S+)/i-[0-9a-f]+ \1$' <<<"$nodes"
}

control_planes_are_apart() {
  local zones
  zones=$(kubectl_prints get nodes --selector node-role.kubernetes.io/control-plane --output \
    'jsonpath={range .items[*]}{.metadata.labels.topology\.kubernetes\.io/zone}{"\n"}{end}')
  [[ $(sort --unique <<<"$zones" | wc -l) == 3 ]]
}

# The load balancer sends about every third connection back to the machine that it came from.
no_hairpin() {
  local name login
  use_ready_toolchain
  use_backend
  while read -r name login; do
    echo "$name"
    on_machine "$login" bash -s <<'SCRIPT' || return 1
for _ in {1..60}; do
  curl --silent --insecure --max-time 3 --output /dev/null https://api.awstest.internal:6443/readyz || exit 1
done
SCRIPT
  done < <(on_stack stack output --json | machines_of control-plane)
}

# Were no health check ever passed, it would send connections to all of them.
fails_over() {
  local name login status=0
  use_ready_toolchain
  use_backend
  read -r name login < <(on_stack stack output --json | machines_of control-plane)
  echo "$name"
  on_machine "$login" sudo mv /etc/kubernetes/manifests/kube-apiserver.yaml /etc/kubernetes/ || return 1
  sleep 60
  for _ in {1..30}; do
    kubectl_prints get --raw /readyz --request-timeout 3s >/dev/null || status=1
  done
  on_machine "$login" sudo mv /etc/kubernetes/kube-apiserver.yaml /etc/kubernetes/manifests/ || return 1
  kubectl_prints --namespace kube-system wait pod --selector component=kube-apiserver --for=condition=Ready --timeout=5m || return 1
  return "$status"
}

# A token is given for a PUT only. That the pod ran is seen as well.
pod_has_no_metadata() {
  local words
  words=$(kubectl_prints run metadata --rm --attach --quiet --restart=Never --image=registry.k8s.io/e2e-test-images/agnhost:2.53 \
    --pod-running-timeout=3m --command -- sh -c 'curl --version >/dev/null && echo ran
      curl --silent --fail --max-time 10 --request PUT --header "X-aws-ec2-metadata-token-ttl-seconds: 60" \
        http://169.254.169.254/latest/api/token >/dev/null && echo reached; true')
  echo "$words"
  [[ $words == *ran* && $words != *reached* ]]
}

# A volume that is left behind would outlive the cluster, and go on costing money.
claim_gets_a_volume() {
  local status=0
  kubectl_prints apply --filename - <<'YAML' || return 1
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
  kubectl_prints wait pod/volume-test --for=jsonpath='{.status.phase}'=Succeeded --timeout=5m || status=1
  kubectl_prints logs volume-test || status=1
  kubectl_prints get persistentvolumeclaim volume-test --output 'jsonpath={.status.phase}{"\n"}' | grep --line-regexp Bound || status=1
  kubectl_prints delete pod,persistentvolumeclaim volume-test --timeout=5m || status=1
  kubectl_prints wait persistentvolume --all --for=delete --timeout=5m || status=1
  return "$status"
}

# Of all machines the bastion alone has an address outside, and no API server answers there.
nothing_is_public() {
  local bastion
  use_ready_toolchain
  use_backend
  bastion=$(on_stack stack output --json | output_of sshCommands.bastion)
  bastion=${bastion##*@}
  ! timeout 10 bash -c "exec 3<>/dev/tcp/$bastion/6443" 2>/dev/null &&
    timeout 10 bash -c "exec 3<>/dev/tcp/$bastion/22" 2>/dev/null
}

# nodes_are COUNT: so many are Ready, and all have the configured version.
nodes_are() {
  local nodes
  nodes=$(kubectl_prints get nodes --no-headers) || return
  echo "$nodes"
  [[ $(awk '$2 == "Ready" { print $NF }' <<<"$nodes" | sort | uniq --count | xargs) == "$1 v$(kubernetes_version)" ]]
}

# soon COMMAND...: within about ten minutes.
soon() {
  for _ in {1..60}; do
    ! "$@" &>/dev/null || return 0
    sleep 10
  done
  "$@"
}

# survives_without MACHINE: its instance ends behind the program's back.
survives_without() {
  local instance
  instance=$(instances "Name=tag:Name,Values=$STACK $1" | grep .) && terminate "$instance" &&
    soon nodes_are 4 && soon kubectl_prints annotate --overwrite namespace default "written-without=$1"
}
