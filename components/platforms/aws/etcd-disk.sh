#!/usr/bin/env bash
# Formats the machine's empty EBS volume and mounts it for etcd's data. Runs at first boot.

data=/var/lib/etcd

main() {
  local disk id
  ! mountpoint --quiet "$data" || return 0
  phase "looking for the etcd data disk"
  wait_for 300 "an empty disk" empty_disk ||
    fail "no empty disk was found: $LAST_SEEN" "the volume was not attached" "check the EBS volumes of the instance"
  disk=$LAST_SEEN
  phase "formatting $disk and mounting it at $data"
  mkfs.ext4 -q "$disk"
  id=$(blkid --match-tag UUID --output value "$disk")
  install --directory --mode 0700 "$data"
  # No `nofail`: if the volume is missing, the boot must fail rather than start an empty etcd on the root disk.
  echo "UUID=$id $data ext4 defaults,noatime 0 2" >>/etc/fstab
  mount "$data"
  # kubeadm requires an empty data directory.
  rmdir "$data/lost+found"
  chmod 0700 "$data"
}

# Prints the first empty EBS volume. Instance store disks are skipped, because they lose their data when the instance
# stops.
empty_disk() {
  local disk rows seen
  seen=$(lsblk --nodeps --noheadings --paths --output NAME,TYPE,MODEL)
  while read -r disk; do
    # For an empty disk, lsblk prints only the disk's name: no partitions and no file system type.
    rows=$(lsblk --noheadings --paths --output NAME,FSTYPE "$disk" | tr -d ' ')
    if [[ $rows == "$disk" ]]; then
      echo "$disk"
      return
    fi
  done < <(awk '$2 == "disk" && /Amazon Elastic Block Store/ {print $1}' <<<"$seen")
  echo "$seen"
  return 1
}

main "$@" </dev/null
