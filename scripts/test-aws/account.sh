#!/usr/bin/env bash
# Sourced: the stack of `npm run test:aws`, and what the account has with its tag, whatever the stack's state says.
export PULUMI_STACK=awstest AWS_PAGER=""
# shellcheck source=scripts/machines.sh
source "$(dirname "${BASH_SOURCE[0]}")/../machines.sh"

# Log, results and report of the last run. It has the file `unfinished`, with account and region, until nothing is left.
RUN=$STATE-run
STACK_FILE=$project/Pulumi.$STACK.yaml
export RUN STACK_FILE
readonly tagged=Name=tag:pulumi-kubeadm,Values=$STACK
readonly has_tag="Tags[?Key=='pulumi-kubeadm' && Value=='$STACK']"

# ask_aws QUERY SERVICE COMMAND ARGUMENT...: one value a line.
ask_aws() {
  aws "${@:2}" --query "$1" --output text | xargs --no-run-if-empty --max-args 1
}

# instances [FILTER]
# shellcheck disable=SC2120 # checks.sh gives one
instances() {
  ask_aws "Reservations[].Instances[] | [?State.Name!='terminated'].InstanceId" ec2 describe-instances --filters "$tagged" "$@"
}

# volumes STATES: those of machines, and those that the EBS driver made for claims.
volumes() {
  local tag
  for tag in "$tagged" "Name=tag:ebs.csi.aws.com/cluster-name,Values=$STACK"; do
    ask_aws 'Volumes[].VolumeId' ec2 describe-volumes --filters "$tag" "Name=status,Values=$1" || return
  done
}

# of_iam KIND TYPE: lists of IAM have no tags.
of_iam() {
  local names name tags
  names=$(ask_aws "${2}s[?starts_with($2Name, 'machines-')].$2Name" iam "list-$1s") || return
  for name in $names; do
    tags=$(ask_aws "($2.$has_tag || \`[]\`)[].Value" iam "get-$1" "--$1-name" "$name") || return
    [[ -z $tags ]] || echo "$1/$name"
  done
}

# by_tag TYPE...
by_tag() {
  ask_aws 'ResourceTagMappingList[].ResourceARN' resourcegroupstaggingapi get-resources \
    --tag-filters "Key=pulumi-kubeadm,Values=$STACK" --resource-type-filters "$@" | cut -d: -f6-
}

# One id a line; fails when any question has no answer. EC2 is asked kind by kind, since what it has deleted keeps its tags for
# a while. A VPC stands for all that is in it.
leftovers() {
  instances &&
    volumes creating,available,in-use,error &&
    ask_aws "NatGateways[?State!='deleted' && $has_tag].NatGatewayId" ec2 describe-nat-gateways &&
    ask_aws 'Addresses[].AllocationId' ec2 describe-addresses --filters "$tagged" &&
    ask_aws 'InternetGateways[].InternetGatewayId' ec2 describe-internet-gateways --filters "$tagged" &&
    ask_aws 'LaunchTemplates[].LaunchTemplateId' ec2 describe-launch-templates --filters "$tagged" &&
    ask_aws 'Vpcs[].VpcId' ec2 describe-vpcs --filters "$tagged" &&
    ask_aws "AutoScalingGroups[?$has_tag].AutoScalingGroupName" autoscaling describe-auto-scaling-groups &&
    by_tag elasticloadbalancing:loadbalancer elasticloadbalancing:targetgroup ssm:parameter &&
    ask_aws "HostedZones[?Name=='api.$STACK.internal.'].Id" route53 list-hosted-zones &&
    of_iam role Role &&
    of_iam instance-profile InstanceProfile
}

# terminate INSTANCE...
terminate() {
  aws ec2 terminate-instances --instance-ids "$@" >/dev/null && aws ec2 wait instance-terminated --instance-ids "$@"
}

# remove_unrecorded IS_STOPPED: instances that a killed engine was making, and the volume of a check that was interrupted.
# Machines of the state stay, since another attempt to destroy the stack may need them.
remove_unrecorded() {
  local ids=() id state=""
  [[ $1 == true ]] || state=$("$scripts/pulumi.sh" stack export) || return
  for id in $(instances); do
    [[ $state == *"\"$id\""* ]] || ids+=("$id")
  done
  ((${#ids[@]} == 0)) || { echo "terminating ${ids[*]}" && terminate "${ids[@]}"; }
  for id in $(volumes available,error); do
    echo "deleting $id"
    aws ec2 delete-volume --volume-id "$id"
  done
}
