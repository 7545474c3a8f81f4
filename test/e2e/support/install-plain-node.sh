#!/usr/bin/env bash
# Installs containerd and Kubernetes from the mirror, in the places where their Debian packages put them.
set -o errexit -o nounset -o pipefail
: "${NAME:?}" "${ADDRESS:?}" "${IMAGES:?}" "${PAUSE_IMAGE:?}"
: "${KUBEADM:?}" "${KUBELET:?}" "${KUBECTL:?}" "${CONTAINERD:?}" "${RUNC:?}" "${CNI_PLUGINS:?}"

readonly units=/usr/lib/systemd/system

main() {
  local image present
  hostname "$NAME"
  echo "$NAME" >/etc/hostname
  echo "$ADDRESS $NAME" >>/etc/hosts
  modprobe --quiet --all overlay br_netfilter nf_conntrack || true
  printf '%s\n' net.ipv4.ip_forward=1 net.bridge.bridge-nf-call-iptables=1 fs.inotify.max_user_instances=8192 >/etc/sysctl.d/k8s.conf
  sysctl --quiet --load=/etc/sysctl.d/k8s.conf
  install_containerd
  install_kubernetes
  systemctl start preload-images
  systemctl daemon-reload
  systemctl enable --quiet containerd kubelet
  systemctl start containerd
  present=$(ctr --namespace k8s.io images list --quiet)
  for image in $IMAGES; do
    [[ $present == *"$image"* ]] || ctr --namespace k8s.io images import "/opt/mirror/images/$image.tar"
  done
}

install_containerd() {
  mkdir --parents /opt/cni/bin
  tar --extract --no-same-owner --no-overwrite-dir --file "$CONTAINERD" --directory /usr
  tar --extract --no-same-owner --no-overwrite-dir --file "$CNI_PLUGINS" --directory /opt/cni/bin
  install "$RUNC" /usr/bin/runc
  cat >/etc/containerd/config.toml <<CONFIG
version = 3
imports = ["/etc/containerd/conf.d/*.toml"]

[plugins."io.containerd.cri.v1.images".pinned_images]
sandbox = "$PAUSE_IMAGE"

[plugins."io.containerd.cri.v1.runtime"]
restrict_oom_score_adj = true
disable_apparmor = true

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"

[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runc.options]
SystemdCgroup = true
CONFIG
  cat >"$units/containerd.service" <<'UNIT'
[Unit]
Description=containerd container runtime
After=network.target dbus.service

[Service]
Type=notify
ExecStart=/usr/bin/containerd
Delegate=yes
KillMode=process
Restart=always
RestartSec=5
TasksMax=infinity
OOMScoreAdjust=-999

[Install]
WantedBy=multi-user.target
UNIT
}

install_kubernetes() {
  install "$KUBEADM" "$KUBELET" "$KUBECTL" /usr/bin
  mkdir --parents /etc/kubernetes/manifests "$units/kubelet.service.d"
  touch /etc/kubernetes/manifests/.kubelet-keep
  echo KUBELET_EXTRA_ARGS= >/etc/default/kubelet
  cat >"$units/kubelet.service" <<'UNIT'
[Unit]
Description=kubelet: The Kubernetes Node Agent
Wants=network-online.target
After=network-online.target

[Service]
ExecStart=/usr/bin/kubelet
Restart=always
StartLimitInterval=0
RestartSec=10

[Install]
WantedBy=multi-user.target
UNIT
  cat >"$units/kubelet.service.d/10-kubeadm.conf" <<'UNIT'
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=/usr/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS $KUBELET_EXTRA_ARGS
UNIT
}

main "$@" </dev/null
