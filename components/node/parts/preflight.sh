#!/usr/bin/env bash
# Preflight checks for a machine that will become a node.
: "${ROLE:?}" "${ADDRESS:?}" "${ENDPOINT:?}" "${CA_CERTIFICATE:?}" "${ALLOW_CGROUP_V1:?}" "${KUBE_PROXY_MODE:?}"

preflight() {
  check_system
  check_cgroup
  check_clock "$CA_CERTIFICATE"
  # Run this check only if the script includes it. EC2 Auto Scaling user data omits it, to fit the size limit.
  ! declare -F check_pod_network >/dev/null || check_pod_network
  if ! is_node; then
    check_resources
    check_ports
    # Run this check only if the script includes it. EC2 Auto Scaling instances omit it, as they have no old CNI files.
    ! declare -F check_other_pod_networks >/dev/null || check_other_pod_networks
  fi
  check_endpoint
  report_problems "a node"
}

check_system() {
  [[ -d /run/systemd/system ]] || problem systemd "systemd is not running; kubelet and containerd need it"
  case $(uname -m) in
    x86_64 | aarch64) ;;
    *) problem architecture "$(uname -m) is not supported; use x86_64 or aarch64" ;;
  esac
  [[ -s /etc/machine-id ]] || problem machine-id "/etc/machine-id is empty; run systemd-machine-id-setup"
  check_commands curl openssl ss tar
}

check_cgroup() {
  [[ $(stat -fc %T /sys/fs/cgroup) == cgroup2fs ]] && return
  [[ $ALLOW_CGROUP_V1 == true ]] ||
    problem cgroup "the machine uses cgroup v1, which kubelet 1.35 and newer refuse; boot with cgroup v2, or set allowCgroupV1: true"
}

check_resources() {
  local memory_mib needed_mib=900
  memory_mib=$(awk '/^MemTotal:/ {print int($2 / 1024)}' /proc/meminfo)
  if [[ $ROLE == control-plane ]]; then
    needed_mib=1700
    (($(nproc) >= 2)) || problem cpu "the machine has $(nproc) CPU; a control plane needs 2"
  fi
  ((memory_mib >= needed_mib)) || problem memory "the machine has $memory_mib MiB of memory; a ${ROLE/-/ } needs $needed_mib MiB"
  check_disk
}

check_ports() {
  local port ports=(10250) taken
  if [[ -e /etc/kubernetes/manifests && -n $(ls /etc/kubernetes/manifests) ]]; then
    # Skip the port check, because static pods from an interrupted `kubeadm init` or `kubeadm join` may hold the ports.
    # Those pods are removed before kubeadm runs again.
    return
  fi
  if [[ $ROLE == control-plane ]]; then
    ports+=(6443 10257 10259 2379 2380)
  fi
  command -v ss >/dev/null || return 0
  for port in "${ports[@]}"; do
    taken=$(ss --no-header --listening --tcp --processes "sport = :$port" | head -n 1)
    [[ -z $taken ]] || problem "port-$port" "in use by ${taken##* }; stop that process"
  done
}

# Checks that the API endpoint is reachable. A refused connection passes, because the API servers may not be up yet.
check_endpoint() {
  local host=${ENDPOINT%:*} port=${ENDPOINT##*:} seen attempt attempts=1
  # Retry the connection on cloud machines. A new load balancer can take minutes to appear in DNS and work in all zones.
  ! command -v cloud-init >/dev/null || attempts=40
  for ((attempt = 1; attempt <= attempts; attempt++)); do
    ((attempt == 1)) || sleep 5
    seen=$(timeout 5 bash -c "exec 3<>/dev/tcp/$host/$port" 2>&1) && return
    case $seen in
      *"Connection refused"* | *"reset by peer"*) return 0 ;;
    esac
  done
  case $seen in
    *"Name or service not known"* | *"name resolution"*)
      problem endpoint "the controlPlaneEndpoint host $host does not resolve here; check DNS" ;;
    *"No route"* | *"unreachable"*)
      problem endpoint "no route from $ADDRESS to $ENDPOINT; check the routes and the load balancer address" ;;
    *)
      problem endpoint "$ENDPOINT did not answer within 5 s; check firewalls and security groups between $ADDRESS and the load balancer" ;;
  esac
}
