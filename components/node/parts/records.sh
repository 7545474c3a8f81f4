#!/usr/bin/env bash
# Updates kubeadm's ConfigMaps and its two addons (CoreDNS and kube-proxy).
: "${KUBERNETES_VERSION:?}" "${KUBE_PROXY_MODE:?}"
: "${state_folder:?}" "${patches_folder:?}"

# Marker file that exists while kube-proxy still needs a restart for a changed configuration.
readonly kube_proxy_mark=$state_folder/kube-proxy-changes

# Uploads the kubeadm configuration to the cluster's ConfigMaps, then updates CoreDNS and kube-proxy.
reconcile_cluster_config() {
  local recorded
  choose_kube_proxy_mode
  # The annotation "described" on the kubeadm-config ConfigMap holds the checksum of the last applied configuration.
  recorded=$(config_annotation described)
  [[ $recorded != "$(config_checksum)" ]] || return 0
  phase "uploading the configuration to the kubeadm ConfigMaps"
  # Remove the checksum annotation before changing the ConfigMaps, so that an interrupted run is always repeated.
  [[ -z $recorded ]] || annotate_config pulumi-kubeadm/described-
  save_edited_objects configmap/{kubeadm,kubelet}-config
  run_kubeadm init phase upload-config all || explain_kubeadm
  # As in `kubeadm upgrade`, update CoreDNS and kube-proxy only once all API servers run the new version.
  all_have_the_version || return 0
  if [[ $(config_annotation addons) != "$(addons_checksum)" ]]; then
    phase "updating kubeadm's addons"
    annotate_config pulumi-kubeadm/addons-
    run_kubeadm init phase bootstrap-token --skip-token-print || explain_kubeadm
    reconcile_addons
  fi
  record_config_checksum
}

# Prints a checksum of the kubeadm configuration and of the patches for CoreDNS and kube-proxy.
config_checksum() {
  {
    # Skip the first YAML document, the InitConfiguration, because it differs between control planes.
    sed '1,/^---$/d' <<<"$CONFIG"
    addon_patches
  } | sha256sum | cut -c1-16
}

# Prints a checksum of the settings that can affect CoreDNS and kube-proxy.
# The apiServer, controllerManager, scheduler and etcd sections of the kubeadm configuration are left out.
addons_checksum() {
  CONFIG=$(awk '/^[a-zA-Z]|^---$/ {skip = /^(apiServer|controllerManager|scheduler|etcd):/} !skip' <<<"$CONFIG") config_checksum
}

# Prints the file name and checksum of each addon patch. The name matters because it determines the patch's type and
# order.
addon_patches() {
  local file
  for file in "$patches_folder"/{corednsdeployment,kubeproxydaemonset}*; do
    [[ ! -e $file ]] || echo "${file##*/} $(sha256sum <"$file")"
  done
}

record_config_checksum() {
  annotate_config "pulumi-kubeadm/addons=$(addons_checksum)" "pulumi-kubeadm/described=$(config_checksum)"
}

# in_kube_system ARGUMENT...: runs kubectl in kube-system. Retries for up to a minute, since connections can break after
# an API server restart.
in_kube_system() {
  local errors limit=$((SECONDS + 60))
  until { errors=$(kubectl --namespace kube-system "$@" 2>&1 >&3); } 3>&1; do
    [[ $errors != *"database space exceeded"* ]] || explain_full_etcd
    ((SECONDS < limit)) ||
      fail "kubectl $1 failed: $errors" "the API server is down, or rejects the request" "see \`npm run status\`"
    sleep 1
  done
}

explain_full_etcd() {
  fail "etcd rejects writes (alarm NOSPACE)" "its database reached the quota; the alarm stays until it is cleared" \
    "run \`npm run repair\`, which frees space and clears the alarm, then run \`pulumi up\` again"
}

annotate_config() {
  in_kube_system annotate --overwrite configmap kubeadm-config "$@" >/dev/null
}

config_annotation() {
  in_kube_system get configmap kubeadm-config --ignore-not-found --output "jsonpath={.metadata.annotations.pulumi-kubeadm/$1}"
}

# Whether the API servers on all other control planes run KUBERNETES_VERSION. An unreachable one is a fatal error:
# returning false would make the caller silently skip the upgrade of CoreDNS and kube-proxy.
all_have_the_version() {
  local addresses address
  addresses=$(other_control_planes) ||
    fail "could not list the control planes" "the API server does not answer this node" \
      "see the API server's log, then run \`pulumi up\` again"
  for address in $addresses; do
    wait_for 300 "the API server at $address to report its version" api_server "$address" /version ||
      fail "the API server at $address does not report its version: $LAST_SEEN" "that control plane is down" \
        "repair or replace that machine, then run \`pulumi up\` again"
    grep --quiet "\"v$KUBERNETES_VERSION\"" <<<"$LAST_SEEN" || return 1
  done
}

# Updates CoreDNS and kube-proxy. kube-proxy reads its configuration only at startup, so this function restarts it after
# a configuration change, unless a changed pod template has already started a rollout.
reconcile_addons() {
  local before pods waits=no
  save_edited_objects {configmap,daemonset,role,rolebinding}/kube-proxy deployment/coredns service/kube-dns clusterrole{,binding}/system:coredns
  # Update CoreDNS before kube-proxy. While kube-proxy restarts, DNS queries would still go to the old CoreDNS pods.
  reconcile_coredns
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

# Updates CoreDNS, then restores the kube-dns Service's trafficDistribution, which kubeadm removes.
reconcile_coredns() {
  local preference
  preference=$(in_kube_system get service kube-dns --ignore-not-found --output jsonpath='{.spec.trafficDistribution}')
  save_corefile
  run_kubeadm init phase addon coredns || explain_kubeadm
  restore_corefile
  [[ -z $preference ]] ||
    in_kube_system patch service kube-dns --patch "{\"spec\": {\"trafficDistribution\": \"$preference\"}}" >/dev/null
}

kube_proxy_config() {
  in_kube_system get configmap kube-proxy --ignore-not-found --output jsonpath='{.data.config\.conf}'
}

kube_proxy_generation() {
  in_kube_system get daemonset kube-proxy --ignore-not-found --output jsonpath='{.metadata.generation}'
}
