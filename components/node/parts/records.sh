#!/usr/bin/env bash
# What the cluster records of its configuration, and the addons that kubeadm keeps.
: "${KUBERNETES_VERSION:?}" "${KUBE_PROXY_MODE:?}"
: "${state_folder:?}" "${patches_folder:?}"

# There while a changed configuration of kube-proxy waits for its restart.
readonly kube_proxy_mark=$state_folder/kube-proxy-changes

# As `kubeadm upgrade` leaves them: the addons when all API servers have the version. The mark is the last thing to be
# written, so nothing is left out.
settle_records() {
  choose_kube_proxy_mode
  [[ $(recorded_mark) != "$(mark)" ]] || return 0
  phase "recording the configuration in the cluster"
  # Should it end before the last of it, a change that is taken back is recorded as well.
  annotate_config pulumi-kubeadm/described-
  run_kubeadm init phase upload-config all || explain_kubeadm
  all_have_the_version || return 0
  phase "bringing kubeadm's addons to it"
  run_kubeadm init phase bootstrap-token --skip-token-print || explain_kubeadm
  settle_addons
  record_mark
}

# What all control planes have in common of their configuration: all but the first document, and the patches of addons.
mark() {
  {
    sed '1,/^---$/d' <<<"$CONFIG"
    addon_patches
  } | sha256sum | cut -c1-16
}

# Names and checksums, as kubeadm reads them: a name tells how its patch is applied, and after which others.
addon_patches() {
  local file
  for file in "$patches_folder"/{corednsdeployment,kubeproxydaemonset}*; do
    [[ ! -e $file ]] || echo "${file##*/} $(sha256sum <"$file")"
  done
}

record_mark() {
  annotate_config "pulumi-kubeadm/described=$(mark)"
}

# in_kube_system ARGUMENT...: kubectl, tried again for a minute. Its connection may break after an API server has restarted.
in_kube_system() {
  local limit=$((SECONDS + 60))
  until kubectl --namespace kube-system "$@"; do
    ((SECONDS < limit)) || return 1
    sleep 1
  done
}

annotate_config() {
  in_kube_system annotate --overwrite configmap kubeadm-config "$1" >/dev/null
}

recorded_mark() {
  in_kube_system get configmap kubeadm-config --output jsonpath='{.metadata.annotations.pulumi-kubeadm/described}'
}

# The last one of them brings the addons. So one that does not answer must not be taken for one that comes later.
all_have_the_version() {
  local addresses address
  addresses=$(other_control_planes) ||
    fail "the cluster does not say which control planes it has" "its API server does not answer this node" \
      "see the API server's log, then run \`pulumi up\` again"
  for address in $addresses; do
    wait_for 300 "the API server at $address to say its version" api_server "$address" /version ||
      fail "the API server at $address does not say its version: $LAST_SEEN" "that control plane is away" \
        "bring it back, or replace it, then run \`pulumi up\` again"
    grep --quiet "\"v$KUBERNETES_VERSION\"" <<<"$LAST_SEEN" || return 1
  done
}

# kube-proxy reads its configuration at its start only. Pods that are described anew start anyway.
settle_addons() {
  local before pods waits=no
  settle_coredns
  if [[ $KUBE_PROXY_MODE == none ]]; then
    in_kube_system delete daemonset,configmap kube-proxy --ignore-not-found >/dev/null
    return
  fi
  [[ ! -e $kube_proxy_mark ]] || waits=yes
  touch "$kube_proxy_mark"
  before=$(kube_proxy_config)
  pods=$(kube_proxy_generation)
  run_kubeadm init phase addon kube-proxy || explain_kubeadm
  if [[ $waits == yes || ($(kube_proxy_config) != "$before" && $(kube_proxy_generation) == "$pods") ]]; then
    in_kube_system rollout restart daemonset/kube-proxy >/dev/null
  fi
  rm --force "$kube_proxy_mark"
}

# kubeadm writes the Service without its preference for a node's own CoreDNS. It is back before kube-proxy restarts, whose rules
# would meanwhile lead to pods that a rollout ends.
settle_coredns() {
  local preference
  preference=$(in_kube_system get service kube-dns --ignore-not-found --output jsonpath='{.spec.trafficDistribution}')
  run_kubeadm init phase addon coredns || explain_kubeadm
  [[ -z $preference ]] ||
    in_kube_system patch service kube-dns --patch "{\"spec\": {\"trafficDistribution\": \"$preference\"}}" >/dev/null
}

kube_proxy_config() {
  in_kube_system get configmap kube-proxy --ignore-not-found --output jsonpath='{.data.config\.conf}'
}

kube_proxy_generation() {
  in_kube_system get daemonset kube-proxy --ignore-not-found --output jsonpath='{.metadata.generation}'
}
