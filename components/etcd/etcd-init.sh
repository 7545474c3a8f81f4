#!/usr/bin/env bash
# Starts the first member of a new external etcd cluster, restoring a snapshot if one is given.
: "${ADDRESS:?}" "${IDENTITY:?}" "${ETCD_SIZE:?}"
: "${member_record:?}" "${client_files[@]:?}" "${snapshot_file:?}"

readonly begun_record=/var/lib/pulumi-kubeadm/restore-begun

main() {
  local id
  one_at_a_time
  if [[ -e $member_record ]]; then
    phase "already initialized"
    return
  fi
  refuse_second_cluster
  if [[ -n $SNAPSHOT_CHECKSUM ]]; then
    restore_snapshot
  fi
  phase "starting the first etcd member"
  write_first_start new "$NODE=https://$ADDRESS:2380"
  systemctl --no-block start etcd
  wait_for 120 "etcd to be healthy" is_healthy ||
    fail_with_journal "the first member of etcd is not healthy: $LAST_SEEN" "etcd probably rejects a flag in etcdExtraArgs" \
      "fix the reported error, then run \`pulumi up\` again"
  etcdctl put pulumi-kubeadm/size "$ETCD_SIZE" >/dev/null
  etcdctl put "pulumi-kubeadm/machines/$NODE" "$IDENTITY" >/dev/null
  id=$(member_id "https://$ADDRESS:2380")
  record_member "$id"
  rm --force "$snapshot_file" "$begun_record"
}

# Restores the snapshot into /var/lib/etcd. Data left by an interrupted restore is deleted, because no client has used
# that data yet. Any other data in the directory is an error.
restore_snapshot() {
  [[ ! -e /var/lib/etcd/member || -e $begun_record ]] ||
    fail "/var/lib/etcd already has data, and there is no record that this restore wrote it" \
      "etcd was set up by hand, or $member_record was deleted; the data was left untouched" \
      "stop etcd and move /var/lib/etcd/member to a safe place, then run \`pulumi up\` again"
  put_file "$begun_record" 0644 "$SNAPSHOT_CHECKSUM"
  sync "$begun_record"
  start_log
  systemctl stop etcd
  rm --recursive --force /var/lib/etcd/member
  restore_etcd
  chown --recursive etcd: /var/lib/etcd
}

refuse_second_cluster() {
  local url
  for url in "${ETCD_ENDPOINTS[@]}"; do
    [[ $url != "https://$ADDRESS:2379" ]] || continue
    ! curl --noproxy '*' --silent --max-time 3 --cacert "${client_files[0]}" --cert "${client_files[1]}" --key "${client_files[2]}" \
      --output /dev/null "$url/health" ||
      fail "etcd with the same CA already runs at $url" "this cluster already exists" \
        "etcd is initialized only once; if this Pulumi state is outdated, import the latest state"
  done
}

main "$@" </dev/null
