#!/usr/bin/env bash
# Shared by the scripts of `npm run test:aws`: the test stack's name, and functions that find its AWS resources by tag.
# Sourcing this file changes to the project's folder.
export PULUMI_STACK=awstest AWS_PAGER=""
cd "$(dirname "${BASH_SOURCE[0]}")/../.." || exit
project=$PWD
STACK=$PULUMI_STACK
STATE=$project/.state/$STACK

# The folder for the log and report of the last test run. While AWS resources of that run remain, the file `unfinished`
# in this folder names their account and region.
RUN=$STATE-run
STACK_FILE=$project/Pulumi.$STACK.yaml
export RUN STACK_FILE
readonly tagged=Name=tag:pulumi-kubeadm,Values=$STACK
readonly has_tag="Tags[?Key=='pulumi-kubeadm' && Value=='$STACK']"

pulumi_kubeadm() {
  cli/bin.js "$@"
}

# stack_data COMMAND ARGUMENT...: runs stack.ts, which parses the stack's YAML and JSON for these scripts.
stack_data() {
  node --import tsx scripts/test-aws/stack.ts "$@"
}

# query_aws QUERY SERVICE COMMAND ARGUMENT...: runs the AWS CLI with a JMESPath query, and prints one value per line.
query_aws() {
  aws "${@:2}" --query "$1" --output text | xargs --no-run-if-empty --max-args 1
}

# instances [FILTER]: prints the ids of the test stack's EC2 instances.
# shellcheck disable=SC2120 # checks.sh passes a filter.
instances() {
  query_aws "Reservations[].Instances[] | [?State.Name!='terminated'].InstanceId" ec2 describe-instances --filters "$tagged" "$@"
}

# volumes STATES: prints the ids of the EBS volumes that are in one of these states, such as "available". Covers both
# the machines' disks and the volumes created for PersistentVolumeClaims.
volumes() {
  local tag
  for tag in "$tagged" "Name=tag:ebs.csi.aws.com/cluster-name,Values=$STACK"; do
    query_aws 'Volumes[].VolumeId' ec2 describe-volumes --filters "$tag" "Name=status,Values=$1" || return
  done
}

# of_iam CLI_NAME JSON_NAME: prints the IAM resources of one type that have the stack's tag.
# Example: of_iam instance-profile InstanceProfile
# Fetches each resource separately, because IAM's listings omit tags.
of_iam() {
  local names name tags
  names=$(query_aws "${2}s[?starts_with($2Name, 'machines-')].$2Name" iam "list-$1s") || return
  for name in $names; do
    tags=$(query_aws "($2.$has_tag || \`[]\`)[].Value" iam "get-$1" "--$1-name" "$name") || return
    [[ -z $tags ]] || echo "$1/$name"
  done
}

# by_tag TYPE...: prints the AWS resources of these types that have the stack's tag.
by_tag() {
  query_aws 'ResourceTagMappingList[].ResourceARN' resourcegroupstaggingapi get-resources \
    --tag-filters "Key=pulumi-kubeadm,Values=$STACK" --resource-type-filters "$@" | cut -d: -f6-
}

# Prints the ids of the stack's remaining AWS resources, and fails if any query fails. EC2 is queried directly, because
# the tagging API keeps listing deleted resources for a while. A VPC's contents, such as subnets, are not listed
# separately.
leftovers() {
  instances &&
    volumes creating,available,in-use,error &&
    query_aws "NatGateways[?State!='deleted' && $has_tag].NatGatewayId" ec2 describe-nat-gateways &&
    query_aws 'Addresses[].AllocationId' ec2 describe-addresses --filters "$tagged" &&
    query_aws 'InternetGateways[].InternetGatewayId' ec2 describe-internet-gateways --filters "$tagged" &&
    query_aws 'LaunchTemplates[].LaunchTemplateId' ec2 describe-launch-templates --filters "$tagged" &&
    query_aws 'Vpcs[].VpcId' ec2 describe-vpcs --filters "$tagged" &&
    query_aws "AutoScalingGroups[?$has_tag].AutoScalingGroupName" autoscaling describe-auto-scaling-groups &&
    by_tag elasticloadbalancing:loadbalancer elasticloadbalancing:targetgroup ssm:parameter &&
    query_aws "HostedZones[?Name=='api.$STACK.internal.'].Id" route53 list-hosted-zones &&
    of_iam role Role &&
    of_iam instance-profile InstanceProfile
}

# terminate INSTANCE...: terminates these EC2 instances and waits until they are gone.
terminate() {
  local id
  # Control planes have termination protection. A failure is ignored here, since Spot Instances lack that attribute.
  for id; do
    aws ec2 modify-instance-attribute --instance-id "$id" --no-disable-api-termination || true
  done
  aws ec2 terminate-instances --instance-ids "$@" >/dev/null && aws ec2 wait instance-terminated --instance-ids "$@"
}

# remove_unrecorded IS_DESTROYED: terminates the stack's EC2 instances that the Pulumi state does not list, or all of
# them if IS_DESTROYED is true. Then deletes all of the stack's unattached volumes, whether or not the state lists them.
remove_unrecorded() {
  local ids=() id state=""
  [[ $1 == true ]] || state=$(pulumi_kubeadm pulumi stack export) || return
  mapfile -t ids < <(instances)
  ((${#ids[@]} == 0)) || mapfile -t ids < <(stack_data unrecorded "${ids[@]}" <<<"$state")
  ((${#ids[@]} == 0)) || { echo "terminating ${ids[*]}" && terminate "${ids[@]}"; }
  for id in $(volumes available,error); do
    echo "deleting $id"
    aws ec2 delete-volume --volume-id "$id"
  done
}
