#!/usr/bin/env bash
# Backs up manually edited Kubernetes objects before kubeadm overwrites them.

# save_edited_objects KIND/NAME...: backs up each of these kube-system objects that was edited manually.
save_edited_objects() {
  local objects object
  objects=$(edited_objects "$@")
  for object in $objects; do
    in_kube_system get "$object" --output yaml | save_edit "$object"
  done
}

# edited_objects KIND/NAME...: prints the objects with manual edits that kubeadm would overwrite.
# Ignores `kubectl rollout restart`, and edits to replicas or trafficDistribution, which survive an addon update.
edited_objects() {
  # This needs at least two objects, because kubectl returns no `.items` list for a single object.
  in_kube_system get "$@" --ignore-not-found --show-managed-fields --output \
    'jsonpath={range .items[*]}{.kind}/{.metadata.name}{"\n"}{range .metadata.managedFields[*]} {.manager} {.fieldsV1.f:data}{.fieldsV1.f:spec}{.fieldsV1.f:rules}{.fieldsV1.f:subjects}{"\n"}{end}{end}' |
    awk '/^[^ ]/ { object = $1; next }
      NF > 1 && $1 !~ /^(kubeadm|kubectl-rollout)$/ && $2 !~ /^."f:(replicas|trafficDistribution)":...$/ && !seen[object]++ { print object }'
}

# Backs up a manually edited Corefile, because kubeadm fails to detect some edits (such as a changed upstream DNS
# server) and overwrites them. The backup is an annotation on the kubeadm-config ConfigMap, so that any control plane
# can restore it if this run is interrupted.
save_corefile() {
  local edited data
  edited=$(edited_objects configmap/coredns deployment/coredns)
  [[ $edited == *ConfigMap/coredns* ]] || return 0
  data=$(coredns_data "")
  annotate_config "pulumi-kubeadm/corefile=$data"
}

# Restores the saved Corefile, unless kubeadm has migrated the Corefile for a new CoreDNS version. After a migration,
# the coredns ConfigMap has a Corefile-backup key.
restore_corefile() {
  local saved backup
  saved=$(config_annotation corefile)
  [[ -n $saved ]] || return 0
  backup=$(coredns_data .Corefile-backup)
  [[ -n $backup ]] || in_kube_system patch configmap coredns --type merge --patch "{\"data\": $saved}" >/dev/null
  annotate_config pulumi-kubeadm/corefile-
}

coredns_data() {
  in_kube_system get configmap coredns --output "jsonpath={.data$1}"
}
