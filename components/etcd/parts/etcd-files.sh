#!/usr/bin/env bash
# Installs the user, directories, certificates and systemd unit of an external etcd member.
: "${ETCD_UNIT:?}" "${PKI_NAMES[@]:?}" "${PKI_CONTENTS[@]:?}"

readonly unit_file=/etc/systemd/system/etcd.service

make_user() {
  if ! getent passwd etcd >/dev/null; then
    claim etcd-user
    useradd --system --home-dir /var/lib/etcd --no-create-home --shell /usr/sbin/nologin etcd
  fi
  install -d -m 0700 /var/lib/etcd
  chown etcd: /var/lib/etcd
}

# Installs the certificates and keys that changed. etcd reloads them for each new connection, so it needs no restart.
place_certificates() {
  local index file
  for index in "${!PKI_NAMES[@]}"; do
    file=/etc/etcd/pki/${PKI_NAMES[index]}
    [[ -e $file && $(<"$file") == "${PKI_CONTENTS[index]}" ]] && continue
    put_file "$file.new" 0600 "${PKI_CONTENTS[index]}"
    chown etcd: "$file.new"
    mv "$file.new" "$file"
  done
}

place_unit() {
  ensure_file "$unit_file" 0644 "$ETCD_UNIT"
  systemctl daemon-reload
  systemctl enable --quiet etcd
}
