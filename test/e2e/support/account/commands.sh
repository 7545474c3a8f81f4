#!/usr/bin/env bash
# Fakes the command that this file is installed as. Each resource of the fake AWS account is a file named TYPE.ID.
set -o errexit -o nounset

# As the project's CLI, it replaces only the commands that would connect to machines.
if [[ ${0##*/} == bin.js ]]; then
  case $1 in
  kubectl) exec kubectl "${@:2}" ;;
  status | backup) exit ;;
  *) exec node "${0%/*}/realBin.js" "$@" ;;
  esac
fi

# The scripts of the simulated cluster call these two as well, from their own folder and without AWS_STAND_IN.
case ${0##*/} in
timeout)
  [[ $* != */dev/tcp/*/22 ]] || exit 0
  [[ $* != */dev/tcp/* ]] || exit 1
  while [[ $1 == --* ]]; do shift; done
  exec "${@:2}"
  ;;
sleep) exec /bin/sleep 0.2 ;;
esac

shopt -s nullglob
cd "$AWS_STAND_IN/account"

# Every tagged resource appears in one of the responses.
aws() {
  local each
  case $* in
  sts*) echo 111122223333 ;;
  *describe-instances*tag:Name*) ids Instance.machines-control-plane-1-* ;;
  *describe-instances*) ids Instance.* ;;
  *describe-volumes*ebs.csi*) ids Volume.* ;;
  *describe-vpcs*) for each in *; do [[ $each == @(Instance|Volume).* ]] || echo "$each"; done ;;
  *--no-disable-api-termination) sed --in-place 's/"disableApiTermination":true/"disableApiTermination":false/' Instance."$4" ;;
  *terminate-instances* | *delete-volume*)
    for each in "${@:4}"; do
      ! grep --quiet '"disableApiTermination":true' ./*."$each" || ! echo "OperationNotPermitted: $each" >&2 || exit 254
      rm ./*."$each"
    done
    ;;
  esac
}

ids() {
  echo "${@#*.}"
}

# Each instance is a node, and each auto scaling group has one node.
kubectl() {
  local node version nodes=(Instance.machines-{control-plane,worker}-* Group.*)
  case $* in
  *--no-headers)
    version=$(cd ../project && node --import tsx scripts/test-aws/stack.ts version Pulumi.awstest.yaml)
    for node in "${nodes[@]}"; do echo "$node Ready v$version"; done
    ;;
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
kubectl) kubectl "$@" ;;
docker | curl) exit 1 ;;
esac
