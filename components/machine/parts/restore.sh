#!/usr/bin/env bash
# Restores an etcd snapshot on the first etcd member when a cluster is rebuilt from a backup.
: "${SNAPSHOT_CHECKSUM?}" "${ADDRESS:?}" "${IDENTITY:?}" "${log_file?}"

readonly snapshot_file=/var/lib/pulumi-kubeadm/restore.db

# Creates the data directory of a single-member etcd. Bumps the revision and marks older ones as compacted, so that
# watchers drop what they cached from the old cluster.
restore_etcd() {
  phase "restoring etcd's data from the snapshot"
  [[ $(sha256sum "$snapshot_file" 2>&1 | cut -d' ' -f1) == "$SNAPSHOT_CHECKSUM" ]] ||
    fail "the uploaded snapshot does not have the expected checksum" "the snapshot file changed during the update" \
      "run \`pulumi up\` again, and do not modify the file while it runs"
  etcdutl snapshot restore "$snapshot_file" --data-dir /var/lib/etcd --bump-revision 1000000000 --mark-compacted \
    --name "$NODE" --initial-cluster "$NODE=https://$ADDRESS:2380" --initial-advertise-peer-urls "https://$ADDRESS:2380" \
    --initial-cluster-token "$IDENTITY" >>"$log_file" 2>&1 ||
    fail "etcdutl could not restore the snapshot" "see the log below" "use another snapshot"
}
