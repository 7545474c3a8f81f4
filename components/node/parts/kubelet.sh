#!/usr/bin/env bash
# Updates the kubelet of a running node, and rolls back if it does not become healthy.
: "${KUBELET_FLAGS[@]-}"
: "${state_folder:?}" "${patches_folder:?}" "${log_file?}"

# The file $kubelet_mark has two purposes. Its content is the previous kubelet config, for a rollback. Its existence
# marks an unfinished update, so that the next run restarts the kubelet.
readonly kubelet_mark=$state_folder/kubelet-changes kubelet_config=/var/lib/kubelet/config.yaml
readonly kubelet_flags=/var/lib/kubelet/kubeadm-flags.env kubelet_flags_before=$state_folder/kubelet-flags-before
# Backup of the kubelet binary and of the file that holds its version.
readonly kubelet_before=/usr/local/lib/pulumi-kubeadm/kubelet-before

reconcile_kubelet() {
  local before waits=no works=kubelet_answers
  [[ ! -e $kubelet_mark ]] || waits=yes
  back_up_kubelet
  before=$(kubelet_state)
  install_programs kubelet
  install_kubelet_unit
  # Wait for the Node object, which the next kubeadm command reads. It may not exist yet just after `kubeadm join`.
  wait_for 120 "the kubelet to register its Node" own_node || true
  kubeadm upgrade node phase kubelet-config --patches "$patches_folder" >>"$log_file" 2>&1 || explain_kubeadm
  # Delete the backup of the kubelet config that kubeadm leaves behind on every run.
  find /etc/kubernetes/tmp /etc/kubernetes -maxdepth 1 -name 'kubeadm-kubelet-config*' -exec rm --recursive --force {} + 2>/dev/null || true
  reconcile_kubelet_flags
  if [[ $waits == yes || $(kubelet_state) != "$before" ]]; then
    phase "restarting the kubelet"
    systemctl restart kubelet
    works=kubelet_stays_healthy
  fi
  wait_for 60 "the kubelet to be healthy" "$works" || roll_back_kubelet
  chmod 0600 "$kubelet_config" /etc/systemd/system/kubelet.service
  rm --recursive --force "$kubelet_flags_before" "$kubelet_mark" "$kubelet_before"
}

# Whether pulumi-kubeadm may overwrite this node's kubelet flags, including flags added by hand.
# The marker file is created when the user sets `kubeletExtraArgs`, or when a deb or rpm kubelet is replaced.
manages_kubelet_flags() {
  [[ -e $state_folder/manages-kubelet-flags ]]
}

# Updates the kubelet's flags in kubeadm-flags.env, which kubeadm writes only when a node joins. The flags for the
# node's name and taints are kept.
reconcile_kubelet_flags() {
  local flag current wanted=()
  manages_kubelet_flags || return 0
  read -ra current <<<"$(sed --quiet 's/^KUBELET_KUBEADM_ARGS=//p' "$kubelet_flags" | tr --delete '"')"
  for flag in "${current[@]}"; do
    [[ ! $flag =~ ^--(hostname-override|register-with-taints)= || " ${KUBELET_FLAGS[*]} " == *" $flag "* ]] || wanted+=("$flag")
  done
  wanted+=("${KUBELET_FLAGS[@]}")
  [[ $(by_flag_name "${current[@]}") != "$(by_flag_name "${wanted[@]}")" ]] || return 0
  [[ -e $kubelet_flags_before ]] || put_file "$kubelet_flags_before" 0600 "$(<"$kubelet_flags")"
  put_file "$kubelet_flags" 0644 "KUBELET_KUBEADM_ARGS=\"${wanted[*]}\""
}

by_flag_name() {
  printf '%s\n' "$@" | sort --stable --field-separator = --key 1,1
}

own_node() {
  command kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 10s get node "$NODE" --output name
}

# Backs up the kubelet's config and binary for a rollback.
back_up_kubelet() {
  local record=/usr/local/lib/pulumi-kubeadm/kubelet
  [[ -e $kubelet_config ]] || install -D --mode 0600 /dev/null "$kubelet_config"
  [[ -e $kubelet_mark ]] || cp "$kubelet_config" "$kubelet_mark"
  # Skip the binary if its version is unknown: an interrupted installation leaves the version file $record empty.
  [[ ! -e $kubelet_before/program && -s $record ]] && ! has_program kubelet || return 0
  rm --recursive --force "$kubelet_before" "$kubelet_before.new"
  install -d "$kubelet_before.new"
  cp --archive /usr/local/bin/kubelet "$kubelet_before.new/program"
  cp "$record" "$kubelet_before.new/version"
  mv "$kubelet_before.new" "$kubelet_before"
}

# Checks the kubelet's /healthz twice, because the kubelet answers before it has fully started, and may still exit.
kubelet_stays_healthy() {
  local process
  process=$(systemctl show --property MainPID --value kubelet)
  kubelet_answers && sleep 3 && kubelet_answers && [[ $(systemctl show --property MainPID --value kubelet) == "$process" ]]
}

kubelet_answers() { curl --noproxy '*' --silent --fail --max-time 2 http://127.0.0.1:10248/healthz; }

roll_back_kubelet() {
  local output
  output=$(journal_tail kubelet)
  cp "$kubelet_mark" "$kubelet_config"
  [[ ! -e $kubelet_flags_before ]] || put_file "$kubelet_flags" 0644 "$(<"$kubelet_flags_before")"
  restart_previous_kubelet
  fail "the kubelet does not become healthy: $output" "probably an invalid setting or an incompatible version; the change was rolled back" \
    "fix the reported error, then run \`pulumi up\` again"
}

restart_previous_kubelet() {
  if [[ -e $kubelet_before/program ]]; then
    cp "$kubelet_before/version" /usr/local/lib/pulumi-kubeadm/kubelet
    mv "$kubelet_before/program" /usr/local/bin/kubelet
    rm --recursive "$kubelet_before"
  fi
  systemctl restart kubelet
}

# Prints a checksum of the kubelet's files, to detect changes. Tolerates missing files, such as the version file on a
# node set up by an older release of pulumi-kubeadm.
kubelet_state() {
  {
    cat "$kubelet_config" "$kubelet_flags" /etc/systemd/system/kubelet.service \
      /usr/local/lib/pulumi-kubeadm/kubelet 2>/dev/null || true
  } | sha256sum
}
