#!/usr/bin/env bash
# Renews control plane certificates that have already expired, for example after a year without a `pulumi up`.
# All control planes renew in parallel: etcd and the API are down, so a rolling renewal cannot be coordinated.
: "${ADDRESS:?}"
# RENEWAL is only a trigger. It is a date that changes when a certificate renewal is due, which makes Pulumi rerun the
# script.
: "${RENEWAL?}"
# The API server's client certificate for external etcd. Empty with stacked etcd.
: "${ETCD_CLIENT_CERTIFICATE?}"

readonly etcd_client=/etc/kubernetes/pki/apiserver-etcd-client.crt

renew_expired_certificates() {
  local output
  if [[ -n $ETCD_CLIENT_CERTIFICATE ]] && ! x509 -checkend 0 -in "$etcd_client" >/dev/null; then
    phase "replacing the expired etcd client certificate"
    ensure_file "$etcd_client" 0644 "$ETCD_CLIENT_CERTIFICATE"
  fi
  [[ -n $(certificates_expiring_within 0) ]] || return 0
  phase "renewing expired certificates"
  mark_all_for_restart
  output=$(kubeadm certs renew all --config <(renewal_configuration) 2>&1) ||
    fail "kubeadm cannot renew the certificates: $(tail -n 3 <<<"$output")" "a CA or its key is missing" "restore the missing file, or replace the machine"
  # Restart the kubelet to reset the back-off of crashed pods. etcd and the API server need no restart, because they
  # reload certificates for each connection.
  systemctl restart kubelet
  wait_for 300 "the API server to be ready" api_server "$ADDRESS" /readyz ||
    fail "the API server is not ready with its new certificates: $LAST_SEEN" "too few other control planes are running" \
      "see /var/log/pods on the machine"
}

# Prints a minimal kubeadm configuration. Without one, kubeadm would fetch its configuration from the cluster or look up
# a Kubernetes version on the internet.
renewal_configuration() {
  echo "apiVersion: kubeadm.k8s.io/v1beta4"
  echo "kind: ClusterConfiguration"
  echo "kubernetesVersion: $(kubeadm version --output short)"
  # Declaring etcd as external makes kubeadm skip etcd's certificates.
  has_etcd_ca || echo "etcd: {external: {endpoints: [https://127.0.0.1:2379]}}"
}
