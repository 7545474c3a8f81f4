#!/usr/bin/env bash
# The kubelet of a running node: its change, and the way back from one that it does not survive.
: "${state_folder:?}" "${patches_folder:?}" "${log_file?}"

# There while changes of the kubelet wait to be seen healthy: its configuration before them.
readonly kubelet_mark=$state_folder/kubelet-changes kubelet_config=/var/lib/kubelet/config.yaml
# The same of its program, with the record of its version.
readonly kubelet_before=/usr/local/lib/pulumi-kubeadm/kubelet-before

settle_kubelet() {
  local before waits=no works=kubelet_answers
  [[ ! -e $kubelet_mark ]] || waits=yes
  keep_kubelet
  before=$(kubelet_state)
  install_programs kubelet
  install_kubelet_unit || true
  # kubeadm looks at the Node, which the kubelet registers after a join has ended.
  wait_for 120 "the kubelet to register its Node" own_node || true
  kubeadm upgrade node phase kubelet-config --patches "$patches_folder" >>"$log_file" 2>&1 || explain_kubeadm
  # kubeadm keeps a copy of the file for each time.
  find /etc/kubernetes/tmp /etc/kubernetes -maxdepth 1 -name 'kubeadm-kubelet-config*' -exec rm --recursive --force {} + 2>/dev/null || true
  if [[ $waits == yes || $(kubelet_state) != "$before" ]]; then
    phase "restarting the kubelet"
    systemctl restart kubelet
    works=kubelet_stays
  fi
  wait_for 60 "the kubelet to be healthy" "$works" || put_kubelet_back
  chmod 0600 "$kubelet_config" /etc/systemd/system/kubelet.service
  rm --recursive --force "$kubelet_mark" "$kubelet_before"
}

own_node() {
  command kubectl --kubeconfig /etc/kubernetes/kubelet.conf --request-timeout 10s get node "$NODE" --output name
}

# What was seen healthy last. A program without a record may be half a program.
keep_kubelet() {
  local record=/usr/local/lib/pulumi-kubeadm/kubelet
  [[ -e $kubelet_mark ]] || cp "$kubelet_config" "$kubelet_mark"
  [[ ! -e $kubelet_before/program && -s $record ]] && ! has_program kubelet || return 0
  rm --recursive --force "$kubelet_before" "$kubelet_before.new"
  install -d "$kubelet_before.new"
  cp --archive /usr/local/bin/kubelet "$kubelet_before.new/program"
  cp "$record" "$kubelet_before.new/version"
  mv "$kubelet_before.new" "$kubelet_before"
}

# It answers before all of it runs, and ends should the rest not start.
kubelet_stays() {
  local process
  process=$(systemctl show --property MainPID --value kubelet)
  kubelet_answers && sleep 3 && kubelet_answers && [[ $(systemctl show --property MainPID --value kubelet) == "$process" ]]
}

kubelet_answers() { curl --noproxy '*' --silent --fail --max-time 2 http://127.0.0.1:10248/healthz; }

put_kubelet_back() {
  local words
  words=$(last_words kubelet)
  cp "$kubelet_mark" "$kubelet_config"
  restart_kubelet_before
  fail "the kubelet does not become healthy: $words" "a setting or a version that it does not take, most likely; it runs as before" \
    "set right what it complains of, then run \`pulumi up\` again"
}

restart_kubelet_before() {
  if [[ -e $kubelet_before/program ]]; then
    cp "$kubelet_before/version" /usr/local/lib/pulumi-kubeadm/kubelet
    mv "$kubelet_before/program" /usr/local/bin/kubelet
    rm --recursive "$kubelet_before"
  fi
  systemctl restart kubelet
}

# One of them may not be there: a node that is older than the record of its programs, for example.
kubelet_state() {
  {
    cat "$kubelet_config" /var/lib/kubelet/kubeadm-flags.env /etc/systemd/system/kubelet.service \
      /usr/local/lib/pulumi-kubeadm/kubelet 2>/dev/null || true
  } | sha256sum
}
