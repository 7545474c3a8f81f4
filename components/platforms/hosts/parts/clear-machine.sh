#!/usr/bin/env bash
# Resets a machine that leaves the stack: removes everything that pulumi-kubeadm installed, and nothing else.

# This directory has one marker file per component to remove. Each marker is written before its component is installed,
# so that a partial installation is removed too.
readonly records=/usr/local/lib/pulumi-kubeadm
# The ownership file, which marks the machine as in use. Its three lines are the cluster, machine id and node name.
readonly machine_of=/var/lib/pulumi-kubeadm/machine-of
readonly haproxy_ca=/etc/haproxy/kubernetes-ca.crt
# claim-machine.sh installs this systemd drop-in for the kubelet.
readonly kubelet_settings=/etc/systemd/system/kubelet.service.d/pulumi-kubeadm.conf

clear_machine() {
  phase "removing the systemd units for etcd snapshots and join tokens"
  remove_units pulumi-kubeadm-{etcd-snapshot,join-token}.timer pulumi-kubeadm-{etcd-snapshot,join-token,self-join}.service
  if shares_address; then release_address; fi
  if has_record containerd; then reset_node; fi
  if has_record etcd; then remove_etcd; fi
  if [[ -e $haproxy_ca ]]; then remove_haproxy; fi
  phase "removing installed binaries"
  remove_programs
  remove "$kubelet_settings"
  remove_empty "${kubelet_settings%/*}"
  systemctl daemon-reload
  remove /var/cache/pulumi-kubeadm /var/log/pulumi-kubeadm /run/pulumi-kubeadm.sums "$records"
  # Remove this directory last. It records which cluster owns the machine, and the next `pulumi up` needs that record to
  # finish an interrupted reset.
  remove /var/lib/pulumi-kubeadm
}

has_record() {
  [[ -e $records/$1 ]]
}

# remove_units UNIT...: stops and removes those units that exist.
remove_units() {
  local unit
  for unit in "$@"; do
    [[ -e /etc/systemd/system/$unit ]] || continue
    systemctl disable --quiet --now "$unit"
    rm --force "/etc/systemd/system/$unit"
  done
}

# remove PATH...: deletes files and directories. A directory that is a mount point is only emptied.
remove() {
  local path
  for path in "$@"; do
    rm --recursive --force --one-file-system "$path" 2>/dev/null || [[ -d $path && -z $(ls --almost-all "$path") ]] ||
      fail "$path cannot be removed" "a file system is mounted below that path, or the disk is read-only" \
        "check \`findmnt\` on the machine, then unmount that file system or remount the disk read-write"
  done
}

# remove_empty FOLDER...: removes those folders that are empty.
remove_empty() {
  local folder
  for folder in "$@"; do
    [[ ! -d $folder ]] || rmdir --ignore-fail-on-non-empty "$folder"
  done
}

reset_node() {
  phase "stopping the kubelet and all containers"
  remove_units kubelet.service
  if [[ -e /etc/kubernetes ]] && command -v kubeadm >/dev/null; then
    # Try kubeadm reset first, because it stops containers gracefully. A failure is harmless: the code below repeats all
    # of its cleanup.
    timeout 180 kubeadm reset --force --cleanup-tmp-dir --skip-phases=remove-etcd-member >/dev/null ||
      echo "$NODE: kubeadm reset failed; continuing with the cleanup"
  fi
  # Kill the pods' processes directly, because stopping containerd leaves its containers running.
  systemctl kill --signal=KILL kubepods.slice 2>/dev/null || true
  systemctl kill --signal=KILL containerd.service 2>/dev/null || true
  thaw
  remove_units containerd.service
  unmount
  phase "removing Kubernetes' network"
  remove_interfaces
  remove_nft_tables
  remove_iptables_chains iptables
  remove_iptables_chains ip6tables
  phase "removing Kubernetes' files"
  # Do not remove all of /etc/kubernetes, because the user may keep files there, such as an audit policy.
  remove /etc/kubernetes/{manifests,pki,pulumi-kubeadm-encryption,tmp} /etc/kubernetes/{admin,super-admin,kubelet,bootstrap-kubelet,controller-manager,scheduler}.conf
  remove_state
  remove /var/lib/kubelet /var/log/pods /var/log/containers
  # Delete /var/lib/etcd only on control planes and etcd machines, which are the machines with etcdutl installed. On a
  # worker, that directory would belong to other software.
  ! has_record etcdutl || remove /var/lib/etcd
  remove_pod_network
  remove /etc/containerd/config.toml /etc/containerd/pulumi-kubeadm{,.new,.before} /var/lib/containerd /run/containerd
  remove_mirrors_but
  remove_empty /etc/containerd/{certs.d,conf.d} /etc/containerd /opt/containerd/{bin,lib} /opt/containerd
  # kubeadm creates this directory for the kubelet's volume plugins.
  remove_empty /usr/libexec/kubernetes/kubelet-plugins/volume{/exec,} /usr/libexec/kubernetes{/kubelet-plugins,}
  if [[ /etc/systemd/system/swap.target -ef /dev/null ]]; then
    remove /etc/systemd/system/swap.target
  fi
  [[ ! -e /etc/fstab ]] || sed --in-place 's/^# pulumi-kubeadm: //' /etc/fstab
  remove /etc/modules-load.d/kubernetes.conf /etc/sysctl.d/90-kubernetes.conf
  remove /etc/systemd/logind.conf.d/{50-pulumi-kubeadm,unattended-upgrades-logind-maxdelay,99-kubelet}.conf
  remove_empty /etc/systemd/logind.conf.d
}

# Removes the CNI configuration and plugins. Files from before the cluster took over this machine, such as podman's
# networks, are kept.
remove_pod_network() {
  local file
  for file in /etc/cni/net.d/* /opt/cni/bin/*; do
    [[ $file -ot $machine_of ]] || remove "$file"
  done
  remove /run/flannel /etc/cni/net.d/10-flannel.conflist /var/lib/cni/flannel /var/lib/cni/{networks/cbr0,results/cbr0-*}
  remove /opt/cni/bin/{LICENSE,README.md,bandwidth,bridge,dhcp,dummy,firewall,flannel,host-device,host-local,ipvlan,loopback,macvlan}
  remove /opt/cni/bin/{portmap,ptp,sbr,static,tap,tuning,vlan,vrf}
  remove_empty /etc/cni/net.d /etc/cni /opt/cni/bin /opt/cni
  [[ -e /etc/cni ]] || remove /var/lib/cni
}

# Thaws the pods' cgroups. On cgroup v1, a process that runc has frozen cannot exit until it is thawed.
thaw() {
  local freezer=/sys/fs/cgroup/freezer state
  [[ -d $freezer ]] || return 0
  find "$freezer" -path '*/kubepods*' -name freezer.state | while read -r state; do
    echo THAWED >"$state" || true
  done
}

# Unmounts all pod volumes, so that removing the kubelet's directories does not delete the data on them.
unmount() {
  local path left
  mounts | while read -r path; do
    umount --lazy "$(printf %b "$path")" || true
  done
  left=$(mounts)
  [[ -z $left ]] || fail "${left%%$'\n'*} is still mounted" "see umount's output above" "unmount it on the machine"
}

# Prints the mounts of the kubelet and containerd, innermost first.
mounts() {
  awk '$2 ~ "^(/var/lib/kubelet/|/var/lib/containerd/|/run/containerd/|/run/netns/cni-)" {print $2}' /proc/self/mounts | sort --reverse
}

remove_interfaces() {
  local name
  for name in cni0 flannel.1 flannel-v6.1 kube-ipvs0; do
    [[ ! -e /sys/class/net/$name ]] || ip link delete "$name"
  done
}

remove_nft_tables() {
  local table
  command -v nft >/dev/null || return 0
  for table in "ip kube-proxy" "ip6 kube-proxy" "ip flannel-ipv4" "ip6 flannel-ipv6" "inet kube-network-policies"; do
    ! nft "list table $table" >/dev/null 2>&1 || nft "delete table $table"
  done
}

# remove_iptables_chains COMMAND: deletes Kubernetes' rules and chains. COMMAND is iptables or ip6tables. The tables are
# not rewritten as a whole, because that would lose rules that another program adds in the meantime.
remove_iptables_chains() {
  local removals
  command -v "$1-save" >/dev/null || return 0
  removals=$("$1-save" | awk '
    /^\*/ { table = $0 }
    /^:(KUBE|CNI|FLANNEL)-/ { chain = substr($1, 2); flushes = flushes "-F " chain "\n"; chains = chains "-X " chain "\n" }
    /^-A / && !/^-A (KUBE|CNI|FLANNEL)-/ && / -[jg] (KUBE|CNI|FLANNEL)-/ { jumps = jumps "-D" substr($0, 3) "\n" }
    /^COMMIT/ {
      if (jumps flushes != "") print table "\n" jumps flushes chains "COMMIT"
      jumps = flushes = chains = ""
    }')
  [[ -z $removals ]] || "$1-restore" --noflush <<<"$removals" ||
    fail "$1 could not delete the rules that Kubernetes added" "see the output above" "reboot the machine, which clears the rules"
}

remove_etcd() {
  phase "removing etcd and its data"
  remove_units etcd.service
  remove /etc/etcd /var/lib/etcd
  remove_state
  if has_record etcd-user && getent passwd etcd >/dev/null; then
    userdel etcd
  fi
}

# Stops HAProxy and removes its configuration. The package stays installed.
remove_haproxy() {
  phase "stopping HAProxy"
  ! command -v haproxy >/dev/null || systemctl disable --quiet --now haproxy
  remove /etc/haproxy/haproxy.cfg{,.new,.before}
  remove_state
  remove "$haproxy_ca"
}

# Removes pulumi-kubeadm's state directory, which exists on nodes, etcd members and load balancers.
remove_state() {
  remove /etc/kubernetes/pulumi-kubeadm
  remove_empty /etc/kubernetes
}

remove_programs() {
  local name
  for name in kubeadm kubelet kubectl etcd etcdctl etcdutl; do
    ! has_record "$name" || remove "/usr/local/bin/$name"
  done
  if has_record containerd; then
    remove /usr/local/bin/{containerd,containerd-shim-runc-v2,containerd-stress,ctr} /usr/local/sbin/runc
  fi
}
