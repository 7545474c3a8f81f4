#!/usr/bin/env bash
# Installs the Kubernetes binaries and the kubelet's systemd unit.
: "${KUBERNETES_VERSION:?}"

# install_programs NAME...: installs the named binaries (kubeadm, kubelet, kubectl) at KUBERNETES_VERSION. Skips those
# that already have that version.
install_programs() {
  local name record
  for name in "$@"; do
    record=/usr/local/lib/pulumi-kubeadm/$name
    ! has_program "$name" || continue
    # $record holds the installed version. Empty it first, so that an interrupted installation never looks complete.
    install -D --mode 0644 /dev/null "$record"
    place "$name" "/usr/local/bin/$name"
    put_file "$record" 0644 "$KUBERNETES_VERSION"
  done
}

has_program() {
  [[ -x /usr/local/bin/$1 && $(cat "/usr/local/lib/pulumi-kubeadm/$1" 2>/dev/null) == "$KUBERNETES_VERSION" ]]
}

install_kubelet_unit() {
  if update_file /etc/systemd/system/kubelet.service 0644 "$(kubelet_unit)"; then
    systemctl daemon-reload
  fi
}

kubelet_unit() {
  cat <<'UNIT'
[Unit]
Description=kubelet
Wants=network-online.target
After=network-online.target containerd.service
StartLimitIntervalSec=0

[Service]
Environment=KUBELET_KUBECONFIG_ARGS="--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment=KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
ExecStart=/usr/local/bin/kubelet $KUBELET_KUBECONFIG_ARGS $KUBELET_CONFIG_ARGS $KUBELET_KUBEADM_ARGS
Restart=always
RestartSec=1

[Install]
WantedBy=multi-user.target
UNIT
}
