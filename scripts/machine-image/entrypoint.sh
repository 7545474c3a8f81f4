#!/usr/bin/env bash
# The entrypoint of a container that acts as a machine. Makes the cgroup mounts writable, sets up routing and DNS, then
# starts systemd.
set -o errexit -o nounset -o pipefail

# Wait for the SSH host key, which is copied in with `docker exec` right after the container first starts.
until [[ -s /etc/ssh/ssh_host_ed25519_key ]]; do sleep 0.05; done

# Remount the cgroup file systems read-write. Without `bind`, this fails on cgroup v1 with "mount point is busy".
while read -r _ target type _; do
  case $type in
    cgroup | cgroup2) mount -o remount,bind,rw "$target" ;;
  esac
done < <(grep ' /sys/fs/cgroup' /proc/mounts)
mount -o remount,rw /sys/fs/cgroup 2>/dev/null || true
mount --make-rshared /

# Add a default route. kubeadm, the kubelet and flannel look for one, and packets to a Service IP need a route before
# they are DNATed. Without egress, and for IPv6, the gateway is an unused address.
device=$(ip -4 -oneline address | awk -v own="$ADDRESS/" 'index($4, own) == 1 {print $2}')
nobody=${ADDRESS%.*}.254
[[ ${INTERNET:-} == true ]] || ip route replace default via "$nobody" dev "$device"
[[ -z ${IPV6_ADDRESS:-} ]] || ip -6 route replace default via "${IPV6_ADDRESS%:*}:fffe" dev "$device"

# Replace Docker's DNS resolver with the unused address, because pods cannot reach the resolver's loopback address.
echo "nameserver $nobody" >/etc/resolv.conf
if [[ ${INTERNET:-} == true ]]; then
  # Forward that address to Docker's resolver, which listens on random ports and asks this computer's name servers.
  rules=$(ss --listening --tcp --udp --numeric --no-header src 127.0.0.11 |
    awk -v address="$nobody" '{print "ip daddr", address, $1, "dport 53 dnat to", $5 ";"}')
  echo 1 >/proc/sys/net/ipv4/conf/all/route_localnet
  for hook in prerouting output; do
    nft --file - <<<"table ip resolver { chain $hook { type nat hook $hook priority -100; $rules }; }"
  done
fi

# Let the kernel delay timers by up to 5 ms to batch wakeups. This saves a quarter of an idle cluster's CPU time.
echo 5000000 >/proc/self/timerslack_ns || true

exec /sbin/init
