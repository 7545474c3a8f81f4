#!/usr/bin/env bash
# Starts a container with systemd and sshd from platform local's image, installs its SSH keys, and prints its address.
set -o errexit -o nounset -o pipefail
: "${CLUSTER:?}" "${NAME:?}" "${ADDRESS:?}" "${HOST_KEY:?}" "${AUTHORIZED_KEY:?}" "${MIRROR:?}"

container=own-program-$CLUSTER-$NAME
ipv6=()
[[ -z ${IPV6_ADDRESS:-} ]] || ipv6=(--ip6 "$IPV6_ADDRESS" --env IPV6_ADDRESS --sysctl=net.ipv6.conf.{all,default}.disable_ipv6=0)
docker rm --force --volumes "$container" >/dev/null 2>&1 || true
docker run --detach --name "$container" --hostname "$NAME" --network own-program --ip "$ADDRESS" \
  --restart unless-stopped "${ipv6[@]}" \
  --env "ADDRESS=$ADDRESS" --cap-add ALL --cap-drop SYS_RESOURCE --cgroupns private --device /dev/kmsg \
  --device-cgroup-rule 'a *:* rwm' --security-opt seccomp=unconfined --security-opt apparmor=unconfined \
  --security-opt systempaths=unconfined --sysctl net.ipv4.ip_forward=1 --tmpfs /run --tmpfs /run/lock --tmpfs /tmp \
  --volume /var --volume /lib/modules:/lib/modules:ro --volume "$MIRROR:/opt/mirror:ro" \
  pulumi-kubeadm/machine:bookworm >/dev/null
docker exec --interactive "$container" \
  install -m 0600 -o admin -g admin /dev/stdin /home/admin/.ssh/authorized_keys <<<"$AUTHORIZED_KEY"
# The entry point waits for the host key.
docker exec --interactive "$container" bash -c \
  'umask 077; cat >/etc/ssh/key && mv /etc/ssh/key /etc/ssh/ssh_host_ed25519_key' <<<"$HOST_KEY"
printf %s "$ADDRESS"
