#!/usr/bin/env bash
# Extends a file lock to all control planes with a Lease, in a cluster without an admin machine. Needs kubectl.sh.
# A Lease is held by a machine: $peer_name, which run-on-peer.sh sets. The file lock decides between that machine's
# scripts, so hold it while calling these functions. On an admin machine they do nothing.

lease_seconds=90

# take_lease NAME: holds the Lease until release_lease, or the end of the script. Returns 1 if another machine has it.
take_lease() {
  local lease=pulumi-kubeadm-$1 record version holder verb=replace
  [[ -n ${peer_name:-} ]] || return 0
  record=$(kubectl --namespace kube-system get lease "$lease" --ignore-not-found \
    --output 'jsonpath={.metadata.resourceVersion} {.spec.holderIdentity}') || return 1
  read -r version holder <<<"$record"
  if [[ -n $holder && $holder != "$peer_name" ]] && ! has_expired "$lease" "$version"; then
    echo "$holder holds the Lease $lease"
    return 1
  fi
  [[ -n $version ]] || verb=create
  kubectl --namespace kube-system "$verb" --validate=false --filename - >/dev/null <<LEASE || return 1
{"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": {"name": "$lease", "resourceVersion": "$version"},
"spec": {"holderIdentity": "$peer_name", "leaseDurationSeconds": $lease_seconds, "renewTime": "$(lease_time)"}}
LEASE
  (keep_lease "$lease") </dev/null &>/dev/null 9>&- &
  echo $! >"/run/$lease.keeper"
}

release_lease() {
  local lease=pulumi-kubeadm-$1
  [[ -n ${peer_name:-} ]] || return 0
  kill -KILL "$(<"/run/$lease.keeper")" 2>/dev/null || true
  patch_own_lease "$lease" holderIdentity "" || true
}

# has_expired LEASE VERSION: whether this machine has seen no renewal for $lease_seconds. The holder's renewTime is
# not used, because its clock may differ.
has_expired() {
  local seen=/run/$1.seen
  [[ -e $seen && $(<"$seen") == "$2" ]] || echo "$2" >"$seen"
  (($(date +%s) - $(stat --format %Y "$seen") >= lease_seconds))
}

# Renews the Lease while the script runs, and then releases it. Stops the script if another machine has taken over.
keep_lease() {
  local renewed=$SECONDS holder
  trap '' USR1 TERM
  while sleep 0.5 && kill -0 $$; do
    ((SECONDS - renewed >= lease_seconds / 9)) || continue
    renewed=$SECONDS
    patch_own_lease "$1" renewTime "$(lease_time)" && continue
    holder=$(kubectl --namespace kube-system get lease "$1" --output 'jsonpath={.spec.holderIdentity}') || continue
    # As in peer-guard.sh, this signal makes run-on-peer.sh start the script again.
    [[ $holder == "$peer_name" ]] || kill -USR1 0
  done
  patch_own_lease "$1" holderIdentity ""
}

# patch_own_lease LEASE FIELD VALUE
patch_own_lease() {
  kubectl --namespace kube-system patch lease "$1" --type json --patch \
    "[{\"op\": \"test\", \"path\": \"/spec/holderIdentity\", \"value\": \"$peer_name\"}, {\"op\": \"add\", \"path\": \"/spec/$2\", \"value\": \"$3\"}]" >/dev/null
}

lease_time() {
  date --utc +%FT%T.000000Z
}
