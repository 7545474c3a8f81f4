#!/usr/bin/env bash
# Creates or deletes a container that acts as a machine, with systemd, sshd and a sudo user.
# Runs on the user's computer.
: "${CLUSTER:?}" "${ADDRESS:?}" "${IPV6_ADDRESS?}" "${IMAGE:?}" "${PUBLISH?}"
: "${CPUS?}" "${MEMORY_MEBIBYTES?}" "${HOST_KEY:?}" "${AUTHORIZED_KEY:?}"

container=$CLUSTER-$NODE
mirror=${PULUMI_KUBEADM_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/pulumi-kubeadm}/mirror

main() {
  local internet
  remove_container
  if [[ ${1:-} == delete ]]; then
    return
  fi
  docker image inspect "$IMAGE" >/dev/null 2>&1 ||
    fail "there is no image $IMAGE" "this computer was not prepared for local clusters" "run \`npm start\`, which prepares it"
  internet=$(docker network inspect --format '{{not .Internal}}' "$CLUSTER")
  create_container
  if [[ -n $PUBLISH && $internet != true ]]; then
    docker network connect "$CLUSTER-published" "$container"
  fi
  docker start "$container" >/dev/null ||
    fail "the container did not start" "see Docker's output above" "free the port or address that Docker reports as in use"
  docker exec --interactive "$container" bash -s <<<"$(proxy_script && keys_script)"
  # Print the container id. A new id tells dependent Pulumi resources that the machine was replaced.
  docker inspect --format '{{.Id}}' "$container"
}

remove_container() {
  local output
  try_to_remove && return
  thaw || true
  try_to_remove ||
    fail "the container $container cannot be removed: $output" "Docker does not answer, or cannot kill the container's processes" \
      "check that \`docker info\` works, fix the error that Docker reports, or restart Docker"
}

try_to_remove() {
  output=$(docker rm --force --volumes "$container" 2>&1) || is_gone
}

# Whether Docker reports that the container does not exist. Only "no such container" counts, because an unreachable
# daemon causes a similar error about its socket ("no such file").
is_gone() {
  local output
  output=$(docker container inspect "$container" 2>&1) && return 1
  [[ ${output,,} == *"no such container"* ]]
}

# Thaws the container's frozen processes. On cgroup v1, killing a machine can leave processes that runc had frozen. They
# cannot exit until they are thawed, so `docker rm` fails.
thaw() {
  local id
  [[ -e /sys/fs/cgroup/freezer ]] || return 0
  id=$(docker inspect --format '{{.Id}}' "$container")
  # shellcheck disable=SC2016 # Expanded in the container.
  docker run --rm --network none --entrypoint bash --volume /sys/fs/cgroup/freezer:/freezer "$IMAGE" -c \
    'find /freezer -path "*$0*" -name freezer.state -exec bash -c "echo THAWED >\"\$0\"" {} \;' "$id" 2>/dev/null
}

create_container() {
  local port flags=()
  for port in $PUBLISH; do
    flags+=(--publish "$port")
  done
  if [[ -n $IPV6_ADDRESS ]]; then
    flags+=(--ip6 "$IPV6_ADDRESS" --env "IPV6_ADDRESS=$IPV6_ADDRESS")
    flags+=(--sysctl net.ipv6.conf.all.disable_ipv6=0 --sysctl net.ipv6.conf.default.disable_ipv6=0)
  fi
  if [[ -n $CPUS ]]; then
    flags+=(--cpus "$CPUS")
  fi
  if [[ -n $MEMORY_MEBIBYTES ]]; then
    flags+=(--memory "${MEMORY_MEBIBYTES}m" --memory-swap "${MEMORY_MEBIBYTES}m")
  fi
  docker create --name "$container" --hostname "$NODE" --label "pulumi-kubeadm=$CLUSTER" --restart unless-stopped \
    --network "$CLUSTER" --ip "$ADDRESS" --env "ADDRESS=$ADDRESS" --env "INTERNET=$internet" "${flags[@]}" \
    --cap-add ALL --cap-drop SYS_RESOURCE --cgroupns private --device /dev/kmsg --device-cgroup-rule 'a *:* rwm' \
    --security-opt seccomp=unconfined --security-opt apparmor=unconfined --security-opt label=disable \
    --security-opt systempaths=unconfined \
    --sysctl net.ipv4.ip_forward=1 --tmpfs /run --tmpfs /run/lock --tmpfs /tmp \
    --volume /var --volume /lib/modules:/lib/modules:ro --volume "$mirror:/opt/mirror:ro" \
    "$IMAGE" >/dev/null
}

# Prints a script that gives this computer's HTTP proxy to containerd, unless the key httpProxy replaces it. The
# proxy's password stays out of the Pulumi state and of Docker's arguments.
proxy_script() {
  local http https subnets settings
  http=$(in_either_case http_proxy) https=$(in_either_case https_proxy)
  [[ $internet == true && -n $http$https ]] || return 0
  subnets=$(docker network inspect --format '{{range .IPAM.Config}}{{.Subnet}},{{end}}' "$CLUSTER")
  settings=$(printf '%s\n' "HTTP_PROXY=$http" "HTTPS_PROXY=$https" "NO_PROXY=$subnets$(in_either_case no_proxy)" |
    sed --regexp-extended 's/["\\]/\\&/g; s/%/%%/g; s/.*/Environment="&"/')
  cat <<SCRIPT
file=/etc/systemd/system/containerd.service.d/computer-proxy.conf
install -D -m 0600 /dev/null \$file
# On a machine, this computer's loopback address becomes the gateway's.
gateway=\$(ip -4 route show default | cut -d ' ' -f 3)
printf '[Service]\n%s\n' $(printf %q "$settings") | sed -E "/\"HTTP/ s#([=/@])(localhost|127[.0-9]+|\[::1\]):#\1\$gateway:#" >\$file
SCRIPT
}

# in_either_case NAME: prints an environment variable, preferring its name in upper case.
in_either_case() {
  local upper=${1^^}
  echo "${!upper:-${!1:-}}"
}

# Prints a script that installs the SSH keys in the container.
# The host key is written last, because the container's entrypoint takes that file as the signal to start booting.
# The script then waits for sshd to listen, because Pulumi does not retry a failed SSH connection through a bastion.
keys_script() {
  cat <<SCRIPT
set -e
umask 077
install -m 0600 -o admin -g admin /dev/null /home/admin/.ssh/authorized_keys
echo '$AUTHORIZED_KEY' >/home/admin/.ssh/authorized_keys
cat >/etc/ssh/ssh_host_ed25519_key.new <<'KEY'
$HOST_KEY
KEY
mv /etc/ssh/ssh_host_ed25519_key.new /etc/ssh/ssh_host_ed25519_key
timeout 300 sh -c 'until grep -q ":0016 0*:0000 0A" /proc/net/tcp; do sleep 0.1; done' ||
  echo '$NODE: sshd does not listen after 300 s; see docker logs $container' >&2
SCRIPT
}

main "$@" </dev/null
