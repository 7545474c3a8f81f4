#!/usr/bin/env bash
# Simulates a new user's computer with its own home, network and Docker, where vendor host names resolve to fakes.
# `computer.sh start FOLDER` runs it until `end`. `computer.sh run FOLDER COMMAND...` runs a command on it; `beside`
# does too, but keeps the host's mounts and name resolution. FOLDER holds the site names and their CA certificate.
set -o errexit -o nounset -o pipefail

here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
folder=$2

main() {
  case $1 in
  start) start ;;
  boot) boot ;;
  # Kills PID 1 of the namespace, and with it all other processes.
  end) kill -KILL "$(<"$folder/pid")" ;;
  run) run "${@:3}" ;;
  beside) exec nsenter --target "$(<"$folder/pid")" --net --pid "${@:3}" ;;
  esac
}

# Egress goes through slirp4netns, so the host's firewall is left unchanged.
start() {
  local computer way_out
  unshare --net --mount --pid --fork --mount-proc --kill-child "$here/computer.sh" boot "$folder" &
  computer=$!
  until [[ $(readlink "/proc/$computer/ns/net") != "$(readlink /proc/self/ns/net)" ]]; do sleep 0.1; done
  slirp4netns --configure --mtu=65520 --disable-host-loopback "$computer" tap0 >"$folder/way-out.log" 2>&1 &
  way_out=$!
  until [[ -e $folder/booted ]]; do sleep 0.1; done
  pgrep --parent "$computer" >"$folder/pid.new"
  mv "$folder/pid.new" "$folder/pid"
  wait "$computer" || kill "$way_out"
}

boot() {
  ip link set lo up
  mkdir -p "$folder/home"
  cp ~/.npmrc "$folder/home/" 2>/dev/null || true
  # On a loopback address Docker would accept any certificate.
  sed 's/^/10.0.2.100 /' "$folder/sites" | cat /etc/hosts - >"$folder/hosts"
  cat /etc/ssl/certs/ca-certificates.crt "$folder/ca.pem" >"$folder/trusted.pem"
  # A resolver on a loopback address, like systemd-resolved's, which containers cannot reach directly.
  echo "nameserver 127.0.0.53" >"$folder/resolv.conf"
  mount --bind "$folder/hosts" /etc/hosts
  mount --bind "$folder/trusted.pem" /etc/ssl/certs/ca-certificates.crt
  mount --bind "$folder/resolv.conf" "$(readlink --canonicalize /etc/resolv.conf)"
  mount --types tmpfs tmpfs /run
  until ip link show tap0 >/dev/null 2>&1; do sleep 0.1; done
  dnsmasq --conf-file=/dev/null --listen-address 127.0.0.53 --bind-interfaces --no-resolv --server 10.0.2.3 \
    --local "/$(paste --serial --delimiters / "$folder/sites")/"
  touch "$folder/booted"
  exec sleep infinity
}

# Drops the host user's environment: no cache folder override, no Pulumi on PATH.
run() {
  exec nsenter --target "$(<"$folder/pid")" --net --mount --pid --wd="$folder/home" env --ignore-environment HOME="$folder/home" \
    PATH="$(dirname "$(command -v node)"):/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" \
    NODE_EXTRA_CA_CERTS=/etc/ssl/certs/ca-certificates.crt "$@"
}

main "$@"
