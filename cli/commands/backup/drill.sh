#!/usr/bin/env bash
# Test-restores an etcd snapshot that is read from stdin.
# Starts a temporary etcd and API server, and prints a summary of the restored objects.
# Given arguments such as `get pods`, also runs `kubectl get pods` against that API server.
# The script runs in a container with no network and no kubelet, so no workload starts and no webhook is called.
set -o errexit -o nounset -o pipefail
: "${KUBERNETES_VERSION:?}" "${SERVICE_SUBNET:?}" "${ETCD_RELEASE:?}"

readonly mirror=/opt/mirror

main() {
  # Handle these signals explicitly: this script is the container's PID 1, which would otherwise ignore them.
  trap 'exit 130' INT TERM
  cd "$(mktemp --directory)"
  export HOME=$PWD KUBECONFIG=$PWD/kubeconfig
  cat >snapshot.db
  unpack_programs
  start_etcd
  count_objects
  start_api_server
  echo "kube-apiserver $KUBERNETES_VERSION serves the restored data:"
  print_names nodes
  print_names namespaces
  (($# == 0)) || { echo && kubectl "$@"; }
}

unpack_programs() {
  local architecture layer
  architecture=$(dpkg --print-architecture)
  mkdir etcd image root
  tar --extract --no-same-owner --directory etcd --strip-components 1 \
    --file "$mirror/github.com/etcd-io/etcd/releases/download/v$ETCD_RELEASE/etcd-v$ETCD_RELEASE-linux-$architecture.tar.gz"
  tar --extract --no-same-owner --directory image --file "$mirror/images/registry.k8s.io/kube-apiserver:v$KUBERNETES_VERSION.tar"
  # Extract the kube-apiserver binary. Any layer could hold it, so try to untar each blob of the image archive.
  while read -r layer; do
    tar --extract --no-same-owner --directory root --file "$layer" --wildcards '*usr/local/bin/*' 2>/dev/null || true
  done < <(find image -type f)
  PATH=$PWD/etcd:$PWD/root/usr/local/bin:$mirror/dl.k8s.io/release/v$KUBERNETES_VERSION/bin/linux/$architecture:$PATH
}

start_etcd() {
  etcdutl snapshot restore snapshot.db --data-dir data &>etcd.log || give_up "etcdutl cannot restore the snapshot" etcd.log
  etcd --data-dir data --quota-backend-bytes $((16 << 30)) &>etcd.log &
  wait_until etcdctl get health || give_up "etcd does not start from the snapshot" etcd.log
}

# Prints the number of objects of each kind, by counting the etcd keys /registry/[GROUP/]KIND/...
# In these keys, nodes are called "minions" and endpoints are called "services/endpoints".
count_objects() {
  etcdctl get /registry/ --prefix --keys-only --command-timeout 5m | grep . >keys || give_up "the snapshot has no Kubernetes objects" keys
  echo "etcd $ETCD_RELEASE has restored $(wc -l <keys) objects:"
  sed 's#^/registry/minions/#/registry/nodes/#; s#^/registry/services/endpoints/#/registry/endpoints/#' keys |
    awk -F/ '{ print ($3 ~ /\./ ? $4 "." $3 : $3) }' | sort | uniq --count
  if [[ $(etcdctl get /registry/secrets/ --prefix --limit 1 --print-value-only | tr -d '\0') == k8s:enc:* ]]; then
    echo "Secrets are encrypted with the cluster's own key, so this test counts them but cannot read them"
    etcdctl del /registry/secrets/ --prefix >/dev/null
  fi
}

start_api_server() {
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=drill/O=system:masters -addext subjectAltName=IP:127.0.0.1 \
    -keyout drill.key -out drill.crt 2>/dev/null
  {
    kubectl config set-cluster drill --server https://127.0.0.1:6443 --certificate-authority drill.crt
    kubectl config set-credentials drill --client-certificate drill.crt --client-key drill.key
    kubectl config set-context drill --cluster drill --user drill
    kubectl config use-context drill
  } >/dev/null
  kube-apiserver --etcd-servers http://127.0.0.1:2379 --service-cluster-ip-range "$SERVICE_SUBNET" \
    --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none \
    --tls-cert-file drill.crt --tls-private-key-file drill.key --client-ca-file drill.crt \
    --service-account-issuer drill --service-account-key-file drill.key --service-account-signing-key-file drill.key \
    --disable-admission-plugins MutatingAdmissionWebhook,ValidatingAdmissionWebhook &>api.log &
  wait_until kubectl get --raw /livez || give_up "kube-apiserver does not start from the snapshot" api.log
}

print_names() {
  local names
  names=$(kubectl get "$1" --output 'jsonpath={.items[*].metadata.name}' 2>kubectl.log) || give_up "the snapshot's $1 cannot be read" kubectl.log
  echo "  $1: $names"
}

# wait_until COMMAND...: retries COMMAND until it succeeds. Fails after five minutes, or as soon as the most recently
# started background process exits.
wait_until() {
  local deadline=$((SECONDS + 300))
  until "$@" &>/dev/null; do
    kill -0 $! 2>/dev/null && ((SECONDS < deadline)) || return
    sleep 0.5
  done
}

# give_up REASON LOG: reports that the test restore failed, and exits.
give_up() {
  echo "NOT PROVED: $1" >&2
  tail -n 5 "$2" | cut -c1-300 >&2
  exit 1
}

main "$@"
