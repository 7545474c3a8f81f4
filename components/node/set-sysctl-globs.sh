#!/usr/bin/env bash
# Applies sysctls with wildcards, such as net.ipv4.conf.lxc*.rp_filter, to the existing network interfaces.
# systemd applies them to interfaces created later.
: "${GLOBS[@]-}" "${EXPLICIT[@]-}" "${PREPARED?}"

# Named to sort before 99-zz-pulumi-kubeadm.conf, so that the exact sysctl names in that file override these wildcards.
readonly settings=/etc/sysctl.d/99-zy-pulumi-kubeadm-globs.conf

main() {
  local parameter
  one_at_a_time
  if [[ ${1:-} == delete ]]; then
    rm --force "$settings"
    return
  fi
  phase "setting kernel parameters of network interfaces"
  for parameter in "${GLOBS[@]}"; do
    set_matches "${parameter%%=*}" "${parameter#*=}"
  done
  ensure_file "$settings" 0644 "$(printf '%s\n' "${GLOBS[@]}")"
}

# set_matches GLOB VALUE: sets all sysctls that match GLOB, except those that the user also configured by their full
# name.
set_matches() {
  local root=/proc/sys path name error
  for path in $(compgen -G "$root/$(tr ./ /. <<<"$1")" || true); do
    name=$(tr ./ /. <<<"${path#"$root/"}")
    [[ " ${EXPLICIT[*]} " != *" $name "* ]] || continue
    # Ignore a failed write if the path is gone, because a pod's interface may disappear at any time.
    error=$({ echo "$2" >"$path"; } 2>&1) || [[ ! -e $path ]] ||
      fail "the kernel rejects $name = $2: ${error##*: }" "the value is out of range, or the parameter is read-only" \
        "correct $1 in sysctls"
  done
}

main "$@" </dev/null
