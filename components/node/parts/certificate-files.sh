#!/usr/bin/env bash
# Provides helpers that find expiring control plane certificates and track which components need a restart.

# Path of a file that lists the components that still need a restart to load new certificates, one per line.
readonly restart_mark=/etc/kubernetes/pulumi-kubeadm/restart

mark_all_for_restart() {
  printf '%s\n' etcd kube-apiserver kube-controller-manager kube-scheduler >>"$restart_mark"
}

# certificates_expiring_within SECONDS: prints the files whose certificate expires within that time.
certificates_expiring_within() {
  local file
  for file in $(certificate_files); do
    certificate_of "$file" | x509 -checkend "$1" >/dev/null || echo "$file"
  done
}

# Prints the files whose certificates kubeadm renews. That excludes the CAs, the client certificate for external etcd
# (Pulumi issues it), and files added by users.
certificate_files() {
  local file files=(pki/{apiserver,apiserver-kubelet-client,front-proxy-client}.crt {admin,controller-manager,scheduler}.conf)
  ! has_etcd_ca || files+=(pki/apiserver-etcd-client.crt pki/etcd/{server,peer,healthcheck-client}.crt)
  for file in "${files[@]}"; do
    [[ ! -e /etc/kubernetes/$file ]] || echo "/etc/kubernetes/$file"
  done
}

# Whether this machine has etcd's CA key, which is the case with stacked etcd.
has_etcd_ca() {
  [[ -e /etc/kubernetes/pki/etcd/ca.key ]]
}

# Runs `openssl x509` without loading the system's CA certificates. Loading them would make it five times slower.
x509() {
  SSL_CERT_FILE=/dev/null openssl x509 -noout "$@"
}

certificate_of() {
  case $1 in
    *.conf) sed --quiet 's/^ *client-certificate-data: //p' "$1" | base64 --decode ;;
    *) cat "$1" ;;
  esac
}
