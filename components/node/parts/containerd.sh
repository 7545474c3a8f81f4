#!/usr/bin/env bash
# Installs containerd, the CNI plugins and runc. Restarts containerd only if something changed.
: "${PAUSE_IMAGE:?}" "${REGISTRIES[@]-}" "${REGISTRY_HOSTS[@]-}" "${mirror_mark:?}" "${containerd_settings:?}"

# The file that lists the installed versions of containerd, runc and the CNI plugins. Written after containerd has
# started.
readonly containerd_record=/usr/local/lib/pulumi-kubeadm/containerd

install_containerd() {
  local changed=false
  if ! has_containerd; then
    unpack containerd /usr/local
    unpack cni-plugins /opt/cni/bin
    place runc /usr/local/sbin/runc
    changed=true
  fi
  place_registry_mirrors
  place_containerd_settings
  if [[ -e $containerd_settings.before ]]; then changed=true; fi
  if update_file /etc/containerd/config.toml 0644 "$(containerd_config "/etc/containerd/conf.d/*.toml" "$containerd_settings/*.toml")"; then changed=true; fi
  if update_file /etc/systemd/system/containerd.service 0644 "$(containerd_unit)"; then
    changed=true
    systemctl daemon-reload
  fi
  systemctl enable --quiet containerd
  if [[ $changed == true ]] || ! systemctl is-active --quiet containerd; then
    systemctl restart containerd || explain_containerd
  fi
  wait_for 60 "containerd's socket" test -S /run/containerd/containerd.sock ||
    fail "containerd is not running" "see journalctl -u containerd" "fix the reported error"
  rm --recursive --force "$containerd_settings.before"
  ensure_file "$containerd_record" 0644 "$(for_each_part download)"
}

# Whether the configured versions of containerd, runc and the CNI plugins are installed.
has_containerd() {
  local noted sums
  [[ -x /usr/local/bin/containerd ]] && noted=$(cat "$containerd_record" 2>/dev/null) || return 1
  [[ $noted == "$(for_each_part download)" ]] && return
  # Older pulumi-kubeadm releases recorded checksums instead of download paths.
  [[ $noted =~ ^[0-9a-f]{64} ]] || return 1
  sums=$(for_each_part checksum) || exit
  [[ $noted == "$sums" ]]
}

for_each_part() {
  local name
  for name in containerd cni-plugins runc; do
    "$1" "$name"
  done
}

# Writes the hosts.toml file of each registry. containerd reads these files on each pull, so it needs no restart.
place_registry_mirrors() {
  local index file
  remove_mirrors_but "${REGISTRIES[@]}"
  for index in "${!REGISTRIES[@]}"; do
    file=$(mirror_file "${REGISTRIES[index]}")
    [[ ! -e $file ]] || is_our_mirror "$file" ||
      fail "$file already exists" "pulumi-kubeadm did not write the file" "remove ${REGISTRIES[index]} from registryMirrors, or delete the file"
    ensure_file "$file" 0644 "$mirror_mark"$'\n\n'"${REGISTRY_HOSTS[index]}"
  done
}

mirror_file() {
  echo "/etc/containerd/certs.d/$1/hosts.toml"
}

# containerd_client ARGUMENT...: runs ctr in the k8s.io namespace, without the deprecation warning that it prints on
# cgroup v1.
containerd_client() {
  CONTAINERD_SUPPRESS_DEPRECATION_WARNINGS=1 ctr --namespace k8s.io "$@"
}

# containerd_config IMPORT...: prints config.toml. Later imports override earlier ones.
containerd_config() {
  cat <<CONFIG
version = 3
imports = [$(printf '"%s", ' "$@")]
required_plugins = ["io.containerd.grpc.v1.cri"]

[plugins."io.containerd.cri.v1.images".pinned_images]
sandbox = "$PAUSE_IMAGE"

[plugins."io.containerd.cri.v1.images".registry]
config_path = "/etc/containerd/certs.d"

[plugins."io.containerd.cri.v1.runtime"]
restrict_oom_score_adj = true
disable_apparmor = $([[ -e /sys/kernel/security/apparmor ]] && echo false || echo true)

[plugins."io.containerd.cri.v1.runtime".cni]
bin_dirs = ["/opt/cni/bin"]
conf_dir = "/etc/cni/net.d"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
BinaryName = "/usr/local/sbin/runc"
SystemdCgroup = true
CONFIG
}

# Prints containerd's systemd unit. Proxy credentials go in a separate environment file, because unit files are
# world-readable.
containerd_unit() {
  cat <<UNIT
[Unit]
Description=containerd
After=network.target local-fs.target dbus.service

[Service]
Type=notify
ExecStart=/usr/local/bin/containerd
Restart=always
RestartSec=2
KillMode=process
Delegate=yes
OOMScoreAdjust=-999
TasksMax=infinity
LimitNPROC=infinity
${CONTAINERD_ENVIRONMENT:+EnvironmentFile=-$containerd_settings/environment}
[Install]
WantedBy=multi-user.target
UNIT
}
