#!/usr/bin/env bash
# Stands for the command that it is named as, by what the stand-in of AWS has made: one file for each resource, TYPE.ID.
set -o errexit -o nounset
shopt -s nullglob
cd "$AWS_STAND_IN/account"

# Each tagged resource is in one of the answers.
aws() {
  local each
  case $* in
  sts*) echo 111122223333 ;;
  *describe-instances*tag:Name*) ids Instance.machines-control-plane-1-* ;;
  *describe-instances*) ids Instance.* ;;
  *describe-volumes*ebs.csi*) ids Volume.* ;;
  *describe-vpcs*) for each in *; do [[ $each == @(Instance|Volume).* ]] || echo "$each"; done ;;
  *terminate-instances* | *delete-volume*) for each in "${@:4}"; do rm ./*."$each"; done ;;
  esac
}

ids() {
  echo "${@#*.}"
}

# Each instance is a node, and each group has one.
kubectl() {
  local node version nodes=(Instance.machines-{control-plane,worker}-* Group.*)
  version=$(sed --quiet 's/.*:kubernetesVersion: //p' ../project/Pulumi.awstest.yaml)
  case $* in
  *--no-headers) for node in "${nodes[@]}"; do echo "$node Ready v$version"; done ;;
  *providerID*) printf '%s aws:///zone/i-0 zone\n' "${nodes[@]}" ;;
  *node-role*) grep --only-matching --no-filename '"subnetId":"[^"]*"' Instance.machines-control-plane-* ;;
  "run metadata"*) echo ran ;;
  apply*) touch Volume.of-claim && hold "make Volume of-claim" ;;
  "get persistentvolumeclaim"*) echo Bound ;;
  delete*) rm Volume.of-claim ;;
  esac
}

hold() {
  ! grep --quiet --no-messages --line-regexp "$1" ../hold || mv ../hold ../held
  while [[ -e ../held ]]; do sleep 0.1; done
}

case ${0##*/} in
aws) aws "$@" ;;
kubectl | kubectl.sh) kubectl "$@" ;;
timeout) if [[ $* == */dev/tcp/* ]]; then [[ $* == */22 ]]; else exec "${@:2}"; fi ;;
sleep) command -p sleep 0.2 ;;
docker | curl) exit 1 ;;
esac
