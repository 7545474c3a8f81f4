#!/usr/bin/env bash
# Joins an auto scaling instance to the cluster, using the same scripts as for nodes managed over SSH.
# systemd reruns this script until it succeeds.
: "${PREPARE:?}" "${JOIN:?}" "${GROUP:?}" "${HOOK:?}" "${PARAMETER:?}"

readonly token_pattern='^[a-z0-9]{6}\.[a-z0-9]{16}$'

main() {
  local token pool=$NODE
  phase "reading the instance metadata"
  wait_for 120 "the instance metadata service" describe_instance ||
    fail "could not read the instance metadata: $LAST_SEEN" "the metadata service is off or does not answer" \
      "check the metadata options of the launch template"
  eval "$LAST_SEEN"
  echo "$pool: this instance is $NODE at ${address:?}"
  install_packages
  run_script 900 "$PREPARE"
  phase "reading the join token"
  wait_for 600 "a join token in the SSM parameter $PARAMETER" with_backoff read_token ||
    fail "could not read the join token: $LAST_SEEN" "no control plane has published a token, or the IAM role lacks permission" \
      "see journalctl -u pulumi-kubeadm-join-token on the control planes, and check the IAM role"
  token=$LAST_SEEN
  run_script 1500 "$JOIN"
  phase "completing the lifecycle hook of the Auto Scaling group $GROUP"
  wait_for 300 "the Auto Scaling API to answer" with_backoff complete_launch ||
    fail "could not complete the lifecycle hook: $LAST_SEEN" "the IAM role lacks permission, or the Auto Scaling API is unreachable" \
      "allow autoscaling:CompleteLifecycleAction, and check the routes; AWS terminates this instance an hour after launch"
  systemctl disable --quiet pulumi-kubeadm-self-join.service
  phase "joined the cluster"
}

# Prints shell assignments of the instance's metadata. Each value is validated, because it is inserted into the prepare
# and join scripts.
describe_instance() {
  local id ip zone region kind lifecycle
  id=$(metadata instance-id) || return
  ip=$(metadata local-ipv4) || return
  zone=$(metadata placement/availability-zone) || return
  region=$(metadata placement/region) || return
  kind=$(metadata instance-type) || return
  lifecycle=$(metadata instance-life-cycle) || return
  printf '%s\n' "$id" "$ip" "$zone" "$region" "$kind" "$lifecycle" | grep --invert-match --extended-regexp '^[a-z0-9.-]+$' && return 1
  echo "NODE=$id address=$ip zone=$zone region=$region kind=$kind lifecycle=$lifecycle"
}

# Installs the packages that the preflight checks require and that some Debian and Ubuntu images lack.
install_packages() {
  local missing=() package
  for package in curl iptables nftables openssl; do
    dpkg-query --show --showformat '${db:Status-Status}\n' "$package" 2>/dev/null | grep --quiet --line-regexp installed || missing+=("$package")
  done
  ((${#missing[@]} > 0)) || return 0
  phase "installing ${missing[*]}"
  export DEBIAN_FRONTEND=noninteractive
  apt-get --quiet --quiet --option DPkg::Lock::Timeout=300 update
  apt-get --quiet --quiet --option DPkg::Lock::Timeout=300 install --yes --no-install-recommends "${missing[@]}"
}

# with_backoff COMMAND: runs the command, and sleeps for 10 to 15 s if it fails. Many instances may be retrying at the
# same time, and they share the account's AWS API rate limit.
with_backoff() {
  "$@" && return
  sleep $((10 + RANDOM % 6))
  return 1
}

read_token() {
  local value
  value=$(get_parameter "$PARAMETER") || {
    echo "$value"
    return 1
  }
  [[ $value =~ $token_pattern ]] || {
    echo "the SSM parameter has no join token yet"
    return 1
  }
  echo "$value"
}

# Tells the Auto Scaling group that this instance has joined, by completing its launch lifecycle action.
# During an instance refresh, the group waits for this before it terminates an old instance.
# "No active Lifecycle Action" counts as success: the action is already complete, or the instance predates the hook.
complete_launch() {
  local answer action=Action=CompleteLifecycleAction\&Version=2011-01-01
  answer=$(call_service autoscaling "${AWS_ENDPOINT_URL_AUTO_SCALING:-}" \
    "$action&AutoScalingGroupName=$GROUP&LifecycleHookName=$HOOK&InstanceId=$NODE&LifecycleActionResult=CONTINUE" \
    --header "Content-Type: application/x-www-form-urlencoded") ||
    grep --quiet "No active Lifecycle Action" <<<"$answer" || {
    echo "$answer"
    return 1
  }
}

# run_script LIMIT TEXT: replaces placeholders such as @INSTANCE@ in the script TEXT, then runs it with a time limit.
run_script() {
  local text=$2
  text=${text//@INSTANCE@/"$NODE"}
  text=${text//@ADDRESS@/"$address"}
  text=${text//@ZONE@/"$zone"}
  text=${text//@REGION@/"$region"}
  text=${text//@INSTANCE_TYPE@/"$kind"}
  text=${text//@LIFECYCLE@/"$lifecycle"}
  text=${text//@TOKEN.@/"${token-}"}
  printf '%s\n' "$text" | timeout --kill-after=10 "$1" bash -s -- create
}

main "$@" </dev/null
