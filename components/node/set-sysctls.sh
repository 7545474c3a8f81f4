#!/usr/bin/env bash
# Sets the configured sysctls now and at every boot.
# A sysctl removed from the configuration gets its original value back.
: "${PARAMETERS[@]-}" "${PREPARED?}"

# The settings file, named to sort after all others, including 99-sysctl.conf. A comment above each parameter holds its
# original value.
readonly settings=/etc/sysctl.d/99-zz-pulumi-kubeadm.conf
# An obsolete file from earlier releases, which the `delete` action removes.
readonly modules=/etc/modules-load.d/pulumi-kubeadm-conntrack.conf

main() {
  local -A former=() wanted=()
  one_at_a_time
  read_former
  if [[ ${1:-} == delete ]]; then
    phase "giving kernel parameters their values from before"
    put_back "${!former[@]}"
    rm --force "$settings" "$modules"
    return
  fi
  phase "setting kernel parameters"
  set_parameters
  forget_others
  write_file "$settings" 0644 "$(described)" || true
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
  local parameter name words
  local -A now=()
  for parameter in "${PARAMETERS[@]}"; do
    name=${parameter%%=*}
    [[ -f $(path_of "$name") ]] ||
      fail "the kernel has no parameter $name" "its name has a mistake, or a module that brings it is not loaded at boot" \
        "correct it in sysctls, or name the module in a file in /etc/modules-load.d and load it"
  done
  for parameter in "${PARAMETERS[@]}"; do
    name=${parameter%%=*}
    wanted[$name]=${parameter#*=}
    now[$name]=$(value_of "$name")
    if ! words=$(set_parameter "$name" "${wanted[$name]}" 2>&1); then
      for name in "${!now[@]}"; do
        set_parameter "$name" "${now[$name]}" 2>/dev/null || true
      done
      fail "the kernel does not take ${parameter/=/ = }: ${words##*: }" "the value is out of its range, or the parameter can only be read" \
        "correct it in sysctls"
    fi
  done
  for name in "${!wanted[@]}"; do
    former[$name]=${former[$name]-${now[$name]}}
  done
}

forget_others() {
  local name
  for name in "${!former[@]}"; do
    [[ -z ${wanted[$name]+is} ]] || continue
    put_back "$name"
    unset "former[$name]"
  done
}

# put_back NAME...: restores the original values where possible. Some sysctls are write-only, and some reject their
# earlier value.
put_back() {
  local name
  for name in "$@"; do
    [[ -z ${former[$name]} || ${former[$name]} == "$(value_of "$name")" ]] || set_parameter "$name" "${former[$name]}" 2>/dev/null ||
      echo "$NODE: $name stays as it is until the machine restarts"
  done
}

described() {
  local parameter name
  echo "# Written by pulumi-kubeadm; the key is sysctls."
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

# path_of NAME: prints the path under /proc/sys. A slash in NAME stands for a literal dot, as in the interface name
# eth0.100.
path_of() {
  echo "/proc/sys/$(tr ./ /. <<<"$1")"
}

main "$@" </dev/null
