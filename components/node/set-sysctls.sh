#!/usr/bin/env bash
# Sets the configured sysctls now and at every boot.
# A sysctl removed from the configuration gets its original value back.
: "${PARAMETERS[@]-}" "${PREPARED?}"

# "99-zz" makes this file load last, even after 99-sysctl.conf.
# In the file, a comment above each parameter records the value from before this script first changed it.
readonly settings=/etc/sysctl.d/99-zz-pulumi-kubeadm.conf
# Older pulumi-kubeadm releases wrote this file. It is named here only for cleanup.
readonly modules=/etc/modules-load.d/pulumi-kubeadm-conntrack.conf

main() {
  local -A former=() wanted=()
  one_at_a_time
  read_former
  if [[ ${1:-} == delete ]]; then
    phase "restoring the previous kernel parameters"
    roll_back "${!former[@]}"
    rm --force "$settings" "$modules"
    return
  fi
  phase "setting kernel parameters"
  set_parameters
  roll_back_removed
  ensure_file "$settings" 0644 "$(settings_text)"
}

read_former() {
  local line
  [[ -e $settings ]] || return 0
  while IFS= read -r line; do
    [[ $line != "# "*=* ]] || { line=${line#"# "} && former[${line%%=*}]=${line#*=}; }
  done <"$settings"
}

# Sets the configured parameters. If the kernel rejects one, rolls back those already set.
set_parameters() {
  local parameter name output
  local -A now=()
  for parameter in "${PARAMETERS[@]}"; do
    name=${parameter%%=*}
    [[ -f $(path_of "$name") ]] ||
      fail "the kernel has no parameter $name" "the name is wrong, or its kernel module is not loaded" \
        "correct the name in sysctls, or load the module and add it to /etc/modules-load.d"
  done
  for parameter in "${PARAMETERS[@]}"; do
    name=${parameter%%=*}
    wanted[$name]=${parameter#*=}
    now[$name]=$(value_of "$name")
    if ! output=$(set_parameter "$name" "${wanted[$name]}" 2>&1); then
      for name in "${!now[@]}"; do
        set_parameter "$name" "${now[$name]}" 2>/dev/null || true
      done
      fail "the kernel rejects ${parameter/=/ = }: ${output##*: }" "the value is out of range, or the parameter is read-only" \
        "correct the value in sysctls"
    fi
  done
  for name in "${!wanted[@]}"; do
    former[$name]=${former[$name]-${now[$name]}}
  done
}

roll_back_removed() {
  local name
  for name in "${!former[@]}"; do
    [[ -z ${wanted[$name]+is} ]] || continue
    roll_back "$name"
    unset "former[$name]"
  done
}

# roll_back NAME...: restores the original values where possible. Some sysctls are write-only, and some reject their
# earlier value.
roll_back() {
  local name
  for name in "$@"; do
    [[ -z ${former[$name]} || ${former[$name]} == "$(value_of "$name")" ]] || set_parameter "$name" "${former[$name]}" 2>/dev/null ||
      echo "$NODE: $name keeps its value until the machine restarts"
  done
}

settings_text() {
  local parameter name
  echo "# Written by pulumi-kubeadm from the stack setting sysctls."
  for parameter in "${PARAMETERS[@]}"; do
    name=${parameter%%=*}
    echo "# $name=${former[$name]}"
    echo "$parameter"
  done
}

value_of() {
  cat "$(path_of "$1")" 2>/dev/null || true
}

set_parameter() {
  echo "$2" >"$(path_of "$1")"
}

# path_of NAME: prints the sysctl's path. Dots and slashes are swapped: net.ipv4.conf.eth0/100.rp_filter becomes
# /proc/sys/net/ipv4/conf/eth0.100/rp_filter.
path_of() {
  echo "/proc/sys/$(tr ./ /. <<<"$1")"
}

main "$@" </dev/null
