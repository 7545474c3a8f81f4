#!/usr/bin/env bash
# Reports a machine's state as lines of tab-separated fields. Changes nothing and prints no secret.
: "${SERVICES[@]-}" "${FILES[@]-}" "${SYSCTLS[@]-}" "${keepalived_config:?}" "${address_config:?}"

readonly kubelet_config=/var/lib/kubelet/config.yaml

main() {
  local started
  started=$(date +%s.%N)
  ! shares_address || SERVICES+=(keepalived)
  report_services
  report_components
  report_certificates
  report_etcd
  report_snapshots
  report_network
  report_shutdown
  report_backends
  report_address
  report_files
  report_installation
  report_disks
  [[ ! -e /run/reboot-required ]] || line reboot
  [[ ! -e /var/lib/pulumi-kubeadm/machine-of ]] || line claim
  line clock "$started" "$(date +%s.%N)"
  # Print "end" as the last line. If it is missing, the CLI knows that the report was cut off.
  line end
}

# line FIELD...: prints the arguments as one tab-separated line of the report. An empty field is printed as "-".
line() {
  local field text=""
  for field in "$@"; do
    text+=$'\t'${field:--}
  done
  text=${text:1}
  printf '%s\n' "${text//$'\n'/ }"
}

# Prints the name, state, running version and installed version of each service.
report_services() {
  local service state pid running installed
  for service in "${SERVICES[@]}"; do
    read -r state pid < <(systemctl show --property ActiveState,MainPID "$service" | sort | sed 's/.*=//' | paste -sd ' ')
    installed=$(version_of "$service" "$service")
    if [[ ${pid:-0} == 0 ]]; then
      running=""
    elif [[ /proc/$pid/exe -ef $(command -v "$service") ]]; then
      running=$installed
    else
      running=$(version_of "$service" "/proc/$pid/exe")
    fi
    line service "$service" "$state" "$running" "$installed"
    [[ $(systemctl is-enabled "$service" 2>/dev/null || true) != disabled ]] || line disabled "$service"
  done
}

# version_of SERVICE PROGRAM: prints the version that PROGRAM reports, if any. SERVICE selects the version flag.
version_of() {
  local flag=--version output
  if [[ $1 == haproxy ]]; then
    flag=-v
  fi
  output=$("$2" "$flag" 2>/dev/null) || true
  if [[ $output =~ [0-9]+\.[0-9]+\.[0-9]+[-+.0-9A-Za-z]* ]]; then
    echo "${BASH_REMATCH[0]}"
  fi
}

# Prints the name, image tag and readiness of each running control plane component, except etcd.
report_components() {
  local tasks containers="" name tag ready
  local control_plane_filter='labels."io.kubernetes.pod.namespace"==kube-system,labels."io.kubernetes.container.name"~="^(kube-apiserver|kube-controller-manager|kube-scheduler)$"'
  [[ -e /etc/kubernetes/pki/apiserver.crt || -e /etc/kubernetes/pki/sa.key ]] || return 0
  if ! tasks=$(ctr --namespace k8s.io tasks list 2>&1) ||
    ! containers=$(ctr --namespace k8s.io containers list "$control_plane_filter" 2>&1); then
    line error containerd "${containers:-$tasks}"
    return
  fi
  while read -r name tag; do
    ready=yes
    is_component_ready "$name" >/dev/null 2>&1 || ready=no
    line component "$name" "$tag" "$ready"
  done < <(awk '
    NR == FNR { if ($3 == "RUNNING") runs[$1]; next }
    $1 in runs {
      sub(/@.*/, "", $2)
      tag = name = $2
      sub(/.*:/, "", tag)
      sub(/:[^:]*$/, "", name)
      sub(/.*\//, "", name)
      print name, tag
    }' <(echo "$tasks") <(echo "$containers"))
}

# By default, kubeadm's API server certificate is not valid for 127.0.0.1. If curl rejects the certificate (exit code
# 60), retry with the host name "kubernetes".
is_component_ready() {
  is_healthy "$1" && return
  [[ $? == 60 && $1 == kube-apiserver ]] &&
    curl --noproxy '*' --silent --fail --max-time 5 --cacert /etc/kubernetes/pki/ca.crt \
      --resolve kubernetes:6443:127.0.0.1 https://kubernetes:6443/readyz
}

# Prints the path and content of each certificate, but not the private keys that some of the files also contain.
report_certificates() {
  local file files=()
  for file in /etc/kubernetes/pki/*.crt /etc/kubernetes/pki/etcd/*.crt /var/lib/kubelet/pki/kubelet-*-current.pem \
    /etc/etcd/pki/*.crt /etc/haproxy/*.crt /etc/kubernetes/*.conf; do
    if [[ -e $file ]]; then
      files+=("$file")
    fi
  done
  ((${#files[@]} > 0)) || return 0
  awk -v OFS='\t' '
    /^-----BEGIN CERTIFICATE-----/ { inside = 1; text = ""; next }
    /^-----END CERTIFICATE-----/ { if (inside) found(text); inside = 0 }
    inside { text = text $0 }
    $1 == "client-certificate-data:" { found($2) }
    function found(text) { print "certificate", FILENAME, text; has[FILENAME] = 1 }
    END { for (i = 1; i < ARGC; i++) if (!has[ARGV[i]] && ARGV[i] !~ /\.conf$/) print "certificate", ARGV[i], "-" }
  ' "${files[@]}"
}

# Prints the local etcd member's status, member list and alarms as JSON, and the result of a test read.
report_etcd() {
  local pki=/etc/etcd/pki
  if [[ -e /etc/kubernetes/pki/etcd/server.crt ]]; then
    pki=/etc/kubernetes/pki/etcd
  fi
  [[ -e $pki/server.crt ]] || return 0
  ask_etcd status maintenance/status '{}' || return 0
  ask_etcd members cluster/member/list '{}' || return 0
  ask_etcd alarms maintenance/alarm '{"action": "GET"}' || return 0
  # Read the key "health", as `etcdctl endpoint health` does. The key need not exist, but the read needs a quorum.
  ask_etcd read kv/range '{"key": "aGVhbHRo", "count_only": true}' || return 0
}

# ask_etcd NAME PATH BODY: posts BODY to etcd's /v3/PATH. Prints "etcd NAME RESPONSE" or "etcd error MESSAGE".
ask_etcd() {
  local answer client=$pki/server
  if [[ -e $pki/healthcheck-client.crt ]]; then
    client=$pki/healthcheck-client
  fi
  if answer=$(curl --noproxy '*' --silent --show-error --fail --max-time 3 --cacert "$pki/ca.crt" --cert "$client.crt" \
    --key "$client.key" --data "$3" "https://127.0.0.1:2379/v3/$2" 2>&1); then
    line etcd "$1" "$answer"
  else
    line etcd error "$answer"
    return 1
  fi
}

# Prints the state of the etcd snapshot timer, the result of its last run, the newest snapshot, and the result of the
# last upload. Prints nothing if there is neither a snapshot nor a timer.
report_snapshots() {
  local unit=pulumi-kubeadm-etcd-snapshot schedule="" result="" newest upload=""
  newest=$(find /var/lib/pulumi-kubeadm/etcd-snapshots -name 'etcd-*.db' -printf '%f\n' 2>/dev/null | sort | tail -n 1) || true
  if [[ -e /etc/systemd/system/$unit.timer ]]; then
    schedule=$(systemctl show --property ActiveState "$unit.timer")
    result=$(systemctl show --property Result "$unit.service")
  fi
  if [[ -e /etc/systemd/system/pulumi-kubeadm-etcd-upload.timer ]]; then
    upload=$(systemctl show --property Result pulumi-kubeadm-etcd-upload.service)
  fi
  [[ -z $newest$schedule ]] || line snapshots "${schedule#*=}" "${result#*=}" "$newest" ${upload:+"${upload#*=}"}
}

# Prints whether the rules of kube-proxy and of flannel exist (in nftables or iptables), whether cluster DNS responds,
# and whether the rules that enforce NetworkPolicies exist.
report_network() {
  local services=no masquerade=no dns=no policies=no
  [[ -e $kubelet_config ]] || return 0
  if nft list chain ip kube-proxy services >/dev/null 2>&1 || has_chain KUBE-SERVICES; then
    services=yes
  fi
  if nft list chain ip flannel-ipv4 postrtg >/dev/null 2>&1 || has_chain FLANNEL-POSTRTG; then
    masquerade=yes
  fi
  if dns_answers; then
    dns=yes
  fi
  if nft list table inet kube-network-policies >/dev/null 2>&1; then
    policies=yes
  fi
  line network "$services" "$masquerade" "$dns" "$policies"
  [[ ! -e /sys/class/net/cni0 ]] || line bridge "$(ip -4 route show dev cni0 proto kernel | awk 'NR == 1 {print $1}')"
}

# Pods write iptables rules with their own binary, so a machine may have them although it has only nft.
has_chain() {
  iptables --table nat --list-rules "$1" >/dev/null 2>&1 || nft list chain ip nat "$1" >/dev/null 2>&1
}

# Whether cluster DNS resolves kubernetes.default over TCP. Tries three times, because one of the DNS pods may be on a
# dead machine. The query is built by hand: two length bytes, the header, the name's labels, the type and the class.
dns_answers() {
  local address domain label name="" length=17 answer
  address=$(sed --quiet '/^clusterDNS:/ {n; s/^ *- *//p}' "$kubelet_config")
  domain=$(sed --quiet 's/^clusterDomain: *//p' "$kubelet_config")
  for label in kubernetes default svc ${domain//./ }; do
    name+=$(printf '\\x%02x%s' "${#label}" "$label")
    length=$((length + 1 + ${#label}))
  done
  name=$(printf '\\x00\\x%02x' "$length")'\x12\x34\x01\x00\x00\x01\x00\x00\x00\x00\x00\x00'$name'\x00\x00\x01\x00\x01'
  for _ in 1 2 3; do
    # Read the reply's length, ID and flags (two bytes each). The last hex digit is the response code; 0 is NOERROR.
    answer=$(timeout 2 bash -c "exec 3<>/dev/tcp/$address/53 && printf '$name' >&3 && od -An -tx1 -N6 <&3" 2>/dev/null) || continue
    [[ $answer != *0 ]] || return 0
  done
  return 1
}

# Prints whether graceful node shutdown works, if shutdownGracePeriod is set. The kubelet needs logind's inhibitor lock
# to delay a shutdown, but keeps running even if it fails to get the lock.
report_shutdown() {
  local locks
  grep --quiet --no-messages '^shutdownGracePeriod: .*[1-9]' "$kubelet_config" || return 0
  locks=$(systemd-inhibit --list --no-pager 2>/dev/null) || return 0
  if [[ $locks == *kubelet* ]]; then
    line shutdown yes
  else
    line shutdown no
  fi
}

# Prints the name, state and last check result of each HAProxy backend server.
report_backends() {
  local answer
  [[ " ${SERVICES[*]} " == *" haproxy "* ]] || return 0
  if ! answer=$(curl --noproxy '*' --silent --show-error --fail --max-time 3 'http://127.0.0.1:8404/;csv' 2>&1); then
    line error "HAProxy's statistics" "$answer"
    return
  fi
  awk -F , -v OFS='\t' '
    NR == 1 { sub(/^# /, ""); for (i = 1; i <= NF; i++) column[$i] = i; next }
    # HAProxy prefixes the result with a star while the next check is in progress.
    $(column["pxname"]) == "control-planes" && $(column["type"]) == 2 {
      check = $(column["check_status"])
      sub(/^\* /, "", check)
      print "backend", $(column["svname"]), $(column["status"]), check
    }
  ' <<<"$answer"
}

# If this machine shares a virtual IP with others, prints whether it currently holds that IP.
report_address() {
  shares_address || return 0
  if has_address; then
    line address yes
  else
    line address no
  fi
}

# Reports drift: how many files have a saved checksum, which of them have changed, and any static pod manifests that
# this project did not write.
report_files() {
  local file
  if shares_address && [[ ! -e $keepalived_config ]]; then
    line file missing "$keepalived_config"
  elif shares_address && [[ $(<"$keepalived_config") != "$(<"$address_config")" ]]; then
    line file changed "$keepalived_config"
  fi
  if ! is_recorded; then
    line record
    return
  fi
  line record "$(recorded_files | wc --lines)"
  changed_files | sed $'s/^/file\t/'
  for file in /etc/kubernetes/manifests/*; do
    if [[ -f $file ]] && ! grep --quiet --fixed-strings --line-regexp -- "$file" < <(recorded_files); then
      line file unknown "$file"
    fi
  done
}

# Prints each missing path in FILES, and the value of each kernel parameter in SYSCTLS. Also reports swap that is
# enabled although the kubelet does not allow it.
report_installation() {
  local name
  for name in "${FILES[@]}"; do
    [[ -s $name || -d $name ]] || line absent "$name"
  done
  for name in "${SYSCTLS[@]}"; do
    line sysctl "$name" "$(cat "/proc/sys/${name//.//}" 2>/dev/null || true)"
  done
  if [[ -e $kubelet_config ]] && grep --quiet --no-messages ^/ /proc/swaps &&
    ! grep --quiet --no-messages --ignore-case --extended-regexp 'fail-?swap-?on[:=] ?[f0]' "$kubelet_config" /var/lib/kubelet/kubeadm-flags.env; then
    line swap
  fi
}

# Prints the total and free bytes and inodes, and the mount point, of each file system that the cluster writes to.
report_disks() {
  { df --block-size 1 --output=source,size,avail,itotal,iavail,target / /usr/local /var/{log,lib/{etcd,containerd,kubelet,pulumi-kubeadm}} 2>/dev/null || true; } |
    awk -v OFS='\t' 'NR > 1 && NF > 5 && !seen[$1, $2]++ {print "disk", $2, $3, $4, $5, $6}'
}

main "$@" </dev/null
